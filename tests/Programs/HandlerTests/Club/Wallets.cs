using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Storage;

namespace Club;

public sealed class Wallets(ClubDb db)
{
    public void Open(string name)
    {
        db.Add(new Member { Name = name });
        db.SaveChanges();
    }

    /// <summary>Loses updates, and leaves a partial write.</summary>
    public async ValueTask TransferAsync(int amount)
    {
        await AddAsync(await db.Members.SingleAsync(static one => one.Name == "ada"), -amount);
        await AddAsync(await db.Members.SingleAsync(static one => one.Name == "bob"), amount);
    }

    public async Task TransferAtomicallyAsync(int amount)
    {
        await using IDbContextTransaction transaction = await db.Database.BeginTransactionAsync();
        await TransferAsync(amount);
        await transaction.CommitAsync();
    }

    /// <summary>Works only in the scope that has loaded the member.</summary>
    public async Task AddAsync(Member member, int amount)
    {
        member.Balance += amount;
        await db.SaveChangesAsync();
    }
}
