using System.Data;
using Microsoft.EntityFrameworkCore;
using SimGraph.Checks;

namespace Wallet;

/// <summary>Books each payment once, and refuses a withdrawal that its wallet does not cover.</summary>
internal sealed class Ledger(WalletContext db)
{
    /// <summary>Returns the account with the payment booked, or null if the payment is refused.</summary>
    public async Task<Account?> BookAsync(Payment payment)
    {
        // This recognizes a client's retry, but not a retry of the execution strategy.
        bool wasBooked = Bug.IsOn("commit-retry") && await IsBookedAsync(payment);

        // The strategy repeats the transaction after a serialization failure or a broken connection.
        return await db.Database.CreateExecutionStrategy().ExecuteAsync(async () =>
        {
            db.ChangeTracker.Clear();
            await using var transaction = await db.Database.BeginTransactionAsync(IsolationOf(payment));
            Account[] wallet = await db.Accounts
                .Where(account => db.Accounts.Any(other => other.Id == payment.AccountId && other.WalletId == account.WalletId))
                .ToArrayAsync();
            Account account = wallet.Single(account => account.Id == payment.AccountId);

            // If the connection broke during COMMIT, the previous attempt may have succeeded. So each attempt must check.
            if (Bug.IsOn("commit-retry") ? wasBooked : await IsBookedAsync(payment))
            {
                Check.Reachable("payment-repeated");
                return account;
            }

            if (wallet.Sum(account => account.Cents) + payment.Cents < 0)
            {
                return null;
            }

            account.Cents += payment.Cents;
            account.Version++;
            db.Payments.Add(payment);
            await db.SaveChangesAsync();
            Check.Reachable("committing");
            await transaction.CommitAsync();
            return account;
        });
    }

    private static IsolationLevel IsolationOf(Payment payment) => payment.Cents switch
    {
        // PostgreSQL's default: two deposits read the same balance, and the second write replaces the first.
        > 0 when Bug.IsOn("lost-update") => IsolationLevel.ReadCommitted,

        // A snapshot prevents that. But two withdrawals can read the same sum, and then change different accounts.
        < 0 when Bug.IsOn("write-skew") => IsolationLevel.RepeatableRead,
        _ => IsolationLevel.Serializable,
    };

    private Task<bool> IsBookedAsync(Payment payment) => db.Payments.AnyAsync(booked => booked.Id == payment.Id);
}
