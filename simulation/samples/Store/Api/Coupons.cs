using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Storage;

namespace Store.Api;

/// <summary>Bug 4: two requests both see an unused coupon, despite the transaction. The repair repeats the check in the update.</summary>
internal static class Coupons
{
    public static async Task<IResult> RedeemAsync(int id, int account, StoreDb db, Edition edition)
    {
        await using IDbContextTransaction transaction = await db.Database.BeginTransactionAsync();
        IQueryable<Coupon> rows = db.Coupons.Where(row => row.Id == id);
        Coupon coupon = await rows.SingleAsync();
        if (edition.IsRepaired)
        {
            rows = rows.Where(row => !row.IsUsed);
        }

        if (coupon.IsUsed || await rows.ExecuteUpdateAsync(set => set.SetProperty(row => row.IsUsed, true)) == 0)
        {
            return Results.Conflict();
        }

        await db.CreditAsync(account, coupon.Value);
        await transaction.CommitAsync();
        return Results.Ok();
    }
}
