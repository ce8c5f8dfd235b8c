//! Role-based access control: who has which role, and what each may do.
//!
//! Users and roles share one set of names, so assigning a role to a user and letting one role
//! inherit from another are the same relation.

use crate::kit::*;
use alloc::collections::BTreeSet;
use core::fmt::{self, Display};

/// In a rule, this action or resource matches every other.
pub const ANY: &str = "any";

/// An action on a resource.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Permission {
    pub action: Text,
    pub resource: Text,
}

impl Permission {
    fn covers(&self, wanted: &Permission) -> bool {
        let matches = |own: &Text, wanted: &Text| own == wanted || &**own == ANY;
        matches(&self.action, &wanted.action) && matches(&self.resource, &wanted.resource)
    }
}

impl Display for Permission {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.action, self.resource)
    }
}

/// The rules that apply to somebody.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Rights {
    pub allowed: BTreeSet<Permission>,
    pub denied: BTreeSet<Permission>,
}

impl Rights {
    /// A request needs a rule that allows it, and none that denies it.
    pub fn permit(&self, wanted: &Permission) -> bool {
        self.allowed.iter().any(|it| it.covers(wanted)) && !self.deny(wanted)
    }

    pub fn deny(&self, wanted: &Permission) -> bool {
        self.denied.iter().any(|it| it.covers(wanted))
    }

    /// Whether they have lost an allow rule or gained a deny rule.
    pub fn are_narrower_than(&self, before: &Rights) -> bool {
        !before.allowed.is_subset(&self.allowed) || !self.denied.is_subset(&before.denied)
    }
}

/// An administrator's change to the policy. It names a user or a role first.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Change {
    Assign(Text, Text),
    Inherit(Text, Text),
    Unassign(Text, Text),
    Allow(Text, Permission),
    Deny(Text, Permission),
    Retract(Text, Permission),
    Revoke(Text),
    Reinstate(Text),
}

impl Display for Change {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Change::Assign(user, role) => write!(f, "assign {user} {role}"),
            Change::Inherit(senior, junior) => write!(f, "inherit {senior} {junior}"),
            Change::Unassign(member, role) => write!(f, "unassign {member} {role}"),
            Change::Allow(name, permission) => write!(f, "allow {name} {permission}"),
            Change::Deny(name, permission) => write!(f, "deny {name} {permission}"),
            Change::Retract(name, permission) => write!(f, "retract {name} {permission}"),
            Change::Revoke(user) => write!(f, "revoke {user}"),
            Change::Reinstate(user) => write!(f, "reinstate {user}"),
        }
    }
}

/// What the policy says about one user or role, without what it inherits.
#[derive(Clone, Debug, Default)]
pub struct Subject {
    pub roles: BTreeSet<Text>,
    pub rights: Rights,
    pub is_disabled: bool,
    /// Somebody has it as a role, or it inherits from one. Only pictures need to know.
    pub is_role: bool,
}

/// The whole policy.
#[derive(Clone, Debug, Default)]
pub struct Policy {
    /// The number of changes so far.
    pub version: u64,
    pub subjects: litemap::LiteMap<Text, Subject>,
}

impl Policy {
    pub fn apply(&mut self, change: &Change) {
        self.version += 1;
        match change {
            Change::Assign(member, role) | Change::Inherit(member, role) => {
                self.subject(role).is_role = true;
                let subject = self.subject(member);
                subject.roles.insert(role.clone());
                subject.is_role |= matches!(change, Change::Inherit(..));
            }
            Change::Unassign(member, role) => _ = self.subject(member).roles.remove(role),
            Change::Allow(name, it) => _ = self.subject(name).rights.allowed.insert(it.clone()),
            Change::Deny(name, it) => _ = self.subject(name).rights.denied.insert(it.clone()),
            Change::Retract(name, permission) => {
                let rights = &mut self.subject(name).rights;
                rights.allowed.remove(permission);
                rights.denied.remove(permission);
            }
            Change::Revoke(user) => self.subject(user).is_disabled = true,
            Change::Reinstate(user) => self.subject(user).is_disabled = false,
        }
    }

    /// Every role that a user has or inherits, the nearest first. Inheritance may have cycles.
    pub fn roles_of(&self, user: &Text) -> Vec<Text> {
        let (mut found, mut next) = (alloc::vec![user.clone()], 0);
        while let Some(name) = found.get(next) {
            for role in self.subjects.get(name).into_iter().flat_map(|it| &it.roles) {
                if !found.contains(role) {
                    found.push(role.clone());
                }
            }
            next += 1;
        }
        found.split_off(1)
    }

    /// A user's own rules, and those of all their roles.
    pub fn rights_of(&self, user: &Text) -> Rights {
        let mut rights = Rights::default();
        for subject in self.roles_of(user).iter().chain([user]).flat_map(|it| self.subjects.get(it))
        {
            rights.allowed.extend(subject.rights.allowed.iter().cloned());
            rights.denied.extend(subject.rights.denied.iter().cloned());
        }
        rights
    }

    pub fn is_disabled(&self, user: &Text) -> bool {
        self.subjects.get(user).is_some_and(|it| it.is_disabled)
    }

    pub fn permits(&self, user: &Text, wanted: &Permission) -> bool {
        !self.is_disabled(user) && self.rights_of(user).permit(wanted)
    }

    /// Whether a token that was issued under an earlier policy may allow this user too much.
    pub fn takes_from(&self, user: &Text, before: &Policy) -> bool {
        self.is_disabled(user) && !before.is_disabled(user)
            || self.rights_of(user).are_narrower_than(&before.rights_of(user))
    }

    fn subject(&mut self, name: &Text) -> &mut Subject {
        self.subjects.entry(name.clone()).or_default()
    }
}
