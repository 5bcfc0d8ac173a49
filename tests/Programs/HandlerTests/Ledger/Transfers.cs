using Microsoft.Data.Sqlite;

namespace Ledger;

public static class Transfers
{
    public static void Move(Db db, string table, bool isAtomic)
    {
        using SqliteTransaction? transaction = isAtomic ? db.Begin() : null;
        db.Run($"UPDATE {table} SET balance = balance - 30 WHERE id = 1");
        db.Run($"UPDATE {table} SET balance = balance + 30 WHERE id = 2");
        transaction?.Commit();
    }

    public static async Task WithStep(Db db) => Move(db, "lambdas", await Task.Run(static () =>
    {
        bool isAtomic = false;
        isAtomic = true; // guard
        return isAtomic;
    }));

    public static void WithTransaction(Db db)
    {
        bool isAtomic = false;
        isAtomic = true; // guard
        Move(db, "accounts", isAtomic);
    }
}
