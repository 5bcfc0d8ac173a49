using SimGraph.Runtime;

namespace SimGraph.Properties.Storage;

/// <summary>Implemented by workloads whose component must detect flipped bits.</summary>
internal interface IRotCheck
{
    /// <summary>
    /// Opens the component after one bit of <paramref name="path"/> was flipped at rest, reads all of it, and stops it. The component must
    /// either meet the expectation or throw its documented exception, which this method catches. It must never return wrong data as valid.
    /// </summary>
    /// <returns>True if the damage was detected; false if it is harmless (unused bytes that nothing reads).</returns>
    /// <exception cref="StorageViolationException">Damaged bytes were accepted as valid.</exception>
    Task<bool> CheckRottenAsync(IPlatform platform, object expectation, string path, CancellationToken stop);
}
