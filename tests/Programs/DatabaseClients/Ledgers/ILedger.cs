namespace SimGraph.DatabaseClients.Ledgers;

/// <summary>One connection to a set of numbered entries on the machine <c>db</c>.</summary>
internal interface ILedger : IDisposable
{
    Task OpenAsync(CancellationToken cancellation);

    /// <summary>Adding an entry again has no effect.</summary>
    Task AddAsync(int entry, CancellationToken cancellation);

    Task<int[]> ReadAsync(CancellationToken cancellation);
}
