using Microsoft.EntityFrameworkCore.Storage;

namespace Store.Api;

public sealed record Transfer(int From, int To, int Amount);

/// <summary>Bug 1: a failure between the two writes loses money. The repair is a transaction.</summary>
internal static class Transfers
{
    public static async Task CreateAsync(Transfer transfer, StoreDb db, Edition edition)
    {
        await using IDbContextTransaction? transaction = edition.IsRepaired ? await db.Database.BeginTransactionAsync() : null;
        await db.CreditAsync(transfer.From, -transfer.Amount);
        await db.CreditAsync(transfer.To, transfer.Amount);
        if (transaction is not null)
        {
            await transaction.CommitAsync();
        }
    }
}
