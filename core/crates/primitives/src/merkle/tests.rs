//! Certificate Transparency's test vectors, and random trees.

use super::*;
use crate::draw::Purpose;
use crate::rng::Rng;
use crate::test_seeds::random_seeds;
use alloc::format;
use alloc::string::{String, ToString};

#[test]
fn roots_match_the_test_vectors_of_certificate_transparency() {
    let leaves: [&[u8]; 8] =
        [b"", b"\x00", b"\x10", b"\x20\x21", b"01", b"@ABC", b"PQRSTUVW", b"`abcdefghijklmno"];
    let roots = [
        "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855",
        "6e340b9cffb37a989ca544e6bb780a2c78901d3fb33738768511a30617afa01d",
        "fac54203e7cc696cf0dfcb42c92a1d9dbaf70ad9e621f4bd8d98662f00e3c125",
        "aeb6bcfe274b70a14fb067a5e5578264db0fa9b51af5e0ba159158f329e06e77",
        "d37ee418976dd95753c1c73862b9398fa2a2cf9b4ff0fdfe8b30cd95209614b7",
        "4e3bbb1f7b478dcfe71fb631631519a3bca12c9aefca1612bfce4c13a86264d4",
        "76e67dadbcdf1e10e1b74ddc608abd2f98dfb16fbce75277b5232a127f2087ef",
        "ddb89be403809e325750d3d263cd78929c2942b7942a34b77e122c9594a74c8c",
        "5dc9da79a70659a9ad559cb701ded9a2ab9d823aad2f4960cfe370eff4604328",
    ];
    for (count, expected) in roots.into_iter().enumerate() {
        let root = MerkleTree::new(&leaves[..count]).root();
        let hex: String = root.iter().map(|byte| format!("{byte:02x}")).collect();
        assert_eq!(hex, expected, "{count} leaves");
    }
}

#[test]
fn updating_equals_rebuilding_and_the_descent_finds_exactly_the_changes() {
    for seed in random_seeds(0..60) {
        let mut rng = Rng::new(seed, Purpose::Generate, 0);
        let count = rng.between(1, 20);
        let before: Vec<[u8; 1]> = (0..count).map(|_| [rng.between(0, 2) as u8]).collect();
        let change =
            |rng: &mut Rng| (rng.between(0, count - 1) as usize, [rng.between(0, 2) as u8]);
        let changes: Vec<_> = (0..rng.between(0, 6)).map(|_| change(&mut rng)).collect();
        let mut after = before.clone();
        changes.iter().for_each(|&(index, data)| after[index] = data);

        let old = MerkleTree::new(&before);
        let mut new = old.clone();
        new.update(changes).expect("all indexes are in range");
        assert_eq!(new, MerkleTree::new(&after), "seed {seed}");

        let changed: Vec<usize> = (0..after.len()).filter(|&it| before[it] != after[it]).collect();
        let found = old.differences(&new).expect("the sizes are equal");
        assert!(found.compared <= 1 + 2 * old.depth() * changed.len(), "seed {seed}");
        assert_eq!(found.leaves, changed, "seed {seed}");
    }
}

#[test]
fn bad_indexes_and_sizes_are_refused() {
    let mut tree = MerkleTree::blank(5);
    let error = tree.update([(0, "a"), (5, "b")]).expect_err("there are five leaves");
    assert_eq!(error.to_string(), "there is no leaf 5 in a tree with 5 leaves");
    assert_eq!(tree, MerkleTree::new([""; 5]));
    assert_eq!(tree.differences(&MerkleTree::blank(6)), None);
    assert!(tree.level(4).is_empty() && tree.children(3, 0).is_empty());
    assert!(tree.children(usize::MAX, usize::MAX).is_empty());
    let empty = MerkleTree::blank(0);
    assert_eq!(empty.differences(&empty).map(|found| found.compared), Some(0));
}
