using Fundamentals.Exercises.Checking;
using Fundamentals.Transactions;
using Pay = System.Action<Fundamentals.Transactions.StoreTransaction, string, string, int>;

namespace Fundamentals.Exercises;

/// <summary>Exercise 16.1: keep an invariant over two rows under snapshot isolation.</summary>
internal static class PreventWriteSkew
{
    private static readonly string[] Customers = ["ann", "bob"];
    private static readonly string[] Kinds = ["cash", "gift"];
    private static readonly string[] Wallets = ["ann/cash", "ann/gift", "bob/cash", "bob/gift"];

    public static Exercise<Pay, Scenario, Finding> Make() => new(
        "16.1",
        "Preventing write skew",
        nudge: "Snapshot isolation detects only one kind of conflict. Which one, and how can you cause it?",
        idea: "Two payments by the same customer have to write a common row, so that the second to commit is aborted. "
            + "A write counts even if it doesn't change the value.",
        nearly: "Read both wallets and return if their sum is less than the amount. Then write the new balance to "
            + "wallet, and write the balance that you read back to otherWallet.")
    {
        Cases = Scenarios(),
        Ask = (answer, scenario, _) => Run(answer, scenario),
        Right = _ => new Finding("each affordable payment is made once, and no customer's total is below zero"),
        WhenSolved = "Writing a row that you only needed to read turns write skew into a write conflict, which "
            + "snapshot isolation detects.",
    };

    private static Finding Run(Pay pay, Scenario scenario)
    {
        var store = new MultiVersionStore(
            Isolation.Snapshot, Wallets.Select(wallet => (wallet, scenario.OpeningBalance(wallet))));
        var transactions = scenario.Payments.Select((_, i) => store.Begin($"payment {i + 1}")).ToList();
        foreach (var (transaction, payment) in transactions.Zip(scenario.Payments))
            pay(transaction, payment.Wallet, payment.OtherWallet, payment.Amount);
        if (transactions.Exists(transaction => !transaction.IsActive))
            return new Finding("the transaction had ended", "Don't end the transaction. Leave that to the caller.");

        var committed = transactions.ConvertAll(transaction => transaction.TryCommit());
        var balances = string.Join(", ", Wallets.Select(wallet => $"{wallet} = {store[wallet]}"));
        var outcomes = Results.WriteList(committed, isCommitted => isCommitted ? "committed" : "aborted");
        return new Finding($"{outcomes}; {balances}", FindMistake(scenario, store, committed));
    }

    private static string? FindMistake(Scenario scenario, MultiVersionStore store, List<bool> committed)
    {
        if (Customers.Any(customer => store[$"{customer}/cash"] + store[$"{customer}/gift"] < 0))
        {
            return scenario.Payments.Count == 1
                ? "Your function accepts a payment that exceeds the total of both wallets."
                : "Both payments committed and overdrew the account, which is write skew. They write different rows, "
                    + "so snapshot isolation sees no conflict. This can happen to payments of any size.";
        }

        if (committed.Contains(false) && scenario.Payments.DistinctBy(payment => payment.Customer).Count() > 1)
        {
            return "Payments by different customers conflict, so the whole shop can take only one payment at a time. "
                + "Write only rows that belong to this customer.";
        }

        var due = scenario.Payments
            .Where((payment, i) => committed[i] && payment.Amount <= scenario.Cash + scenario.Gift).ToList();
        int Expected(string wallet) => scenario.OpeningBalance(wallet)
            - due.Where(payment => payment.Wallet == wallet).Sum(payment => payment.Amount);
        if (Wallets.All(wallet => store[wallet] == Expected(wallet)))
            return null;
        return Wallets.All(wallet => store[wallet] == scenario.OpeningBalance(wallet))
            ? "Your function leaves the balances unchanged although the payment is affordable. Write the new balance "
                + "to wallet. One wallet may go negative, and the total may reach zero."
            : "The balances are wrong. Subtract the amount from wallet, and leave the balance of otherWallet alone.";
    }

    private static IEnumerable<Scenario> Scenarios()
    {
        (int Cash, int Gift)[] balances = [(20, 10), (5, 40), (-10, 35)];
        var single =
            from balance in balances
            from kind in Kinds
            let total = balance.Cash + balance.Gift
            from amount in new[] { 4, total - 1, total, total + 1 }
            select new Scenario(balance.Cash, balance.Gift, [new("ann", kind, amount)]);
        var concurrent =
            from balance in balances
            let total = balance.Cash + balance.Gift
            from first in new Payment[] { new("ann", "cash", total - 5), new("ann", "gift", 3) }
            from customer in Customers
            from kind in Kinds.Reverse()
            from amount in new[] { 10, total }
            select new Scenario(balance.Cash, balance.Gift, [first, new(customer, kind, amount)]);
        return single.Concat(concurrent).Concat(OverdraftsOfOneEuro());
    }

    // Each payment is affordable alone. The sizes vary, so that no threshold on an amount or a balance is safe.
    private static IEnumerable<Scenario> OverdraftsOfOneEuro()
    {
        (int Cash, int Gift)[] balances = [(1, 0), (0, 1), (5, 5), (6000, 4000)];
        return
            from balance in balances
            let total = balance.Cash + balance.Gift
            from amount in new[] { 1, (total + 1) / 2, total }.Distinct()
            select new Scenario(
                balance.Cash, balance.Gift, [new("ann", "cash", amount), new("ann", "gift", total + 1 - amount)]);
    }

    internal sealed record Payment(string Customer, string Kind, int Amount)
    {
        public string Wallet => $"{Customer}/{Kind}";

        public string OtherWallet => $"{Customer}/{(Kind == "cash" ? "gift" : "cash")}";

        public override string ToString() => $"pay {Amount} from {Wallet}";
    }

    internal sealed record Scenario(int Cash, int Gift, IReadOnlyList<Payment> Payments)
    {
        public int OpeningBalance(string wallet) => wallet.EndsWith("cash", StringComparison.Ordinal) ? Cash : Gift;

        public override string ToString() => $"each customer has cash = {Cash} and gift = {Gift}; "
            + string.Join(" concurrently with ", Payments);
    }
}
