namespace Wallet;

/// <summary>A wallet has two accounts. One of them may be overdrawn, as long as their sum is not negative.</summary>
internal sealed record Account(int Id, int WalletId)
{
    public int Cents { get; set; }

    /// <summary>The number of payments that have changed this account.</summary>
    public int Version { get; set; }
}

/// <summary>A deposit, or a withdrawal if the amount is negative. The client chooses the id, and keeps it when it retries.</summary>
internal sealed record Payment(int Id, int AccountId, int Cents);

/// <summary>All rows of the database.</summary>
internal sealed record Books(Account[] Accounts, Payment[] Payments);
