using SimGraph.Runtime;

namespace SimGraph.Properties.Storage;

/// <summary>Implemented by workloads whose component must detect a deleted file.</summary>
internal interface IFileLossCheck
{
    /// <summary>Deletes <paramref name="path"/>, opens the component, reads all of it, and stops it.</summary>
    /// <exception cref="StorageViolationException">Content is missing, and the component does not report it.</exception>
    Task CheckWithoutAsync(IPlatform platform, object expectation, string path, CancellationToken stop);
}
