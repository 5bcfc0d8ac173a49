using SimGraph.Storage.Log;

namespace SimGraph.Coyote.Tests.Zoom.Log;

/// <summary>The real log, or a defective one.</summary>
internal interface IZoomedLog
{
    /// <summary>The log's contents when it was opened.</summary>
    LogRecovery Recovered { get; }

    Task AppendAsync(LogBatch batch, CancellationToken cancellationToken);

    /// <summary>Appends an entry after the last one.</summary>
    Task<ulong> AppendNextAsync(ulong term, ReadOnlyMemory<byte> payload, CancellationToken cancellationToken);

    Task TruncatePrefixAsync(ulong index, CancellationToken cancellationToken);

    Task StopAsync();
}
