# chapter: Security
# position: 5240
# summary: Roles inherit rules from other roles, and one deny rule overrides them all.
# keywords: RBAC, role-based access control, role hierarchy, role inheritance, deny overrides, permission, policy, least privilege, Casbin
# figure: roles
# button: "Retract the deny rule" c2 retract contractor write wiki
# button: "Let bob try to write" c1 write wiki
# digest: 93c1ac8b987ad110 (world 3, access 1)

scenario "Roles, inheritance and a deny rule"
protocol access
nodes 2
latency 30ms
disk 2ms
set revocation introspection
client c1
client c2

at 0s c2 allow viewer read wiki
at 0s c2 allow editor write wiki
at 150ms c2 inherit editor viewer
at 300ms c2 assign bob editor
at 400ms c1 login bob
at 500ms c1 read wiki
at 750ms c2 deny contractor write wiki
at 750ms c2 assign bob contractor
at 1s c1 write wiki
end 1500ms

at 100ms say "Viewers may read the wiki, and editors may write it." "The rules name roles, so they stay the same when people come and go." # point: policy # run: this dfb33ea428
at 250ms say "The role editor inherits from viewer." "Editors may now read too, without a rule of their own." # point: editor-read-wiki # run: this dfb330117c
when permit say "bob is an editor, so he may read." "His token lists both roles: the one that he was given, and the one that it inherits." # point: bob-read-wiki # run: this dfb33de62c
at 850ms say "bob also becomes a contractor, and contractors must not write." "One of his roles allows writing, and another denies it." # point: contractor-write-wiki # run: this dfb332c6d7
when forbid say "n2 denies his write, because a deny rule wins." "A request needs at least one rule that allows it, and none that denies it." # point: bob-write-wiki # run: this dfb33dfb33

expect n2 allowed 1
expect c1 result denied
expect every access is permitted
