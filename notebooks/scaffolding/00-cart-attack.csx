void ShareCart(Simulation sim)
{
    string? onLeft = null, onRight = null;
    sim.AddDurableService("left", db =>
    {
        db.Map((string cart) =>
        {
            onLeft = cart;
            db.Send("right", cart);
        });
        db.Show(() => NodeState.Replica(onLeft));
    });
    sim.AddDurableService("right", db =>
    {
        db.Map((string cart) => { onRight = cart; });
        db.Map("cart?", () => onRight ?? "nothing");
        db.Show(() => NodeState.Replica(onRight));
    });
    var ann = sim.AddUser("Ann", async ann =>
    {
        await ann.Call("left", "1 book");
        await ann.Delay(8.Milliseconds);
        await ann.Call("left", "2 books");
        return "saves her cart";
    });
    var isSaved = false;
    var bob = sim.AddUser("Bob", after: 20.Milliseconds, async user =>
    {
        isSaved = ann.Result == "saves her cart";
        return $"sees {await user.Call("right", "cart?")}";
    });
    sim.Never("Bob sees fewer than 2 books",
        () => isSaved && bob.Result is "sees 1 book" or "sees nothing");
    sim.RunFor(10.Seconds);
}

NetworkAttack.Run(ShareCart, new()
{
    Goal = "Make Bob miss a book that Ann has saved.",
    Faults = [FaultKind.Loss, FaultKind.Partition],
    Spared = ["Ann", "Bob"],
    Picture = new()
    {
        OpensOnMap = true,
        Places = [new("Ann", 0, 0), new("left", 1, 0), new("right", 2, 1), new("Bob", 1, 1)],
    },
    Lessons =
    [
        (new Story("Bob sees fewer than 2 books")
            .Then("left → right: *2 books* (*)", "This copy is lost without any error.")
            .Then("left → Ann: OK", "Ann is told that her cart is saved.")
            .Harm("right → Bob: *", "right can't know that it has missed a write."),
            "That's our first mangled cart, and nobody got an error."),
        (new Story("* Bob sees 2 books")
            .Then("left → right: *1 book* (*)", "right misses the first book.")
            .Then("left → right: *2 books*", "This copy holds the whole cart.")
            .Then("right → Bob: 2 books"),
            "The next copy repairs that loss. Which message has no other behind it?"),
    ],
});
