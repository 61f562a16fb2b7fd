using Fundamentals.Transactions;
using Pay = System.Action<Fundamentals.Transactions.StoreTransaction, string, string, int>;

namespace Fundamentals.Exercises.Tests.Transactions;

public sealed class PreventWriteSkewTests() : AnswerTests<Pay>(Chapter16.WriteSkew, cases: 80)
{
    protected override Answers RightAnswers =>
    [
        PayAnd(Touch),
        PayAnd((transaction, other) => Touch(transaction, $"{other[..3]}/cash")),
        (transaction, wallet, other, amount) =>
        {
            Touch(transaction, other);
            PayAnd((_, _) => { })(transaction, wallet, other, amount);
        },

        // Two payments can't overdraw the total unless one of them takes more than half of it.
        TouchIf((amount, total) => 2 * amount > total),
    ];

    protected override Replies WrongAnswers =>
    [
        ("write skew … concurrently with … [committed, committed]", PayAnd((_, _) => { })),
        ("write skew", PayAnd((transaction, other) => transaction.Read(other))),
        ("payments of any size", TouchIf((amount, _) => amount > 10)),
        ("payments of any size … pay 1 from ann/cash concurrently with pay 1", TouchIf((amount, _) => amount > 1)),
        ("write skew … cash = 6000", TouchIf((_, total) => total < 1000)),
        ("write skew", TouchIf((amount, total) => total - amount < 10)),
        ("different customers conflict", PayAnd((transaction, _) => Touch(transaction, "ann/cash"))),
        ("exceeds the total", PayAnd(Touch, overdraft: 1)),
        ("leaves the balances unchanged", PayAnd(Touch, overdraft: -1)),
        ("leaves the balances unchanged", (_, _, _, _) => { }),
        ("leave the balance of otherWallet",
            PayAnd((transaction, other) => transaction.Write(other, transaction.Read(other) + 1))),
        ("Leave that to the caller", PayAnd((transaction, _) => transaction.TryCommit())),
        ("There is no row 'lock'", PayAnd((transaction, _) => transaction.Write("lock", 1))),
    ];

    private static void Touch(StoreTransaction transaction, string key) =>
        transaction.Write(key, transaction.Read(key));

    private static Pay TouchIf(Func<int, int, bool> isRisky) => (transaction, wallet, other, amount) =>
    {
        var total = transaction.Read(wallet) + transaction.Read(other);
        PayAnd(isRisky(amount, total) ? Touch : (_, _) => { })(transaction, wallet, other, amount);
    };

    private static Pay PayAnd(Action<StoreTransaction, string> then, int overdraft = 0) =>
    (transaction, wallet, other, amount) =>
    {
        if (transaction.Read(wallet) + transaction.Read(other) + overdraft < amount)
            return;
        transaction.Write(wallet, transaction.Read(wallet) - amount);
        then(transaction, other);
    };
}
