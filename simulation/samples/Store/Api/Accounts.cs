using Microsoft.EntityFrameworkCore;

namespace Store.Api;

/// <summary>Bug 7: a database error becomes a NullReferenceException. The repair lets the original error propagate.</summary>
internal static class Accounts
{
    public static async Task<int> GetBalanceAsync(int id, StoreDb db, Edition edition)
    {
        Account? account;
        try
        {
            account = await db.Accounts.SingleAsync(row => row.Id == id);
        }
        catch (Exception) when (!edition.IsRepaired)
        {
            account = null;
        }

        return account!.Balance;
    }
}
