namespace SimGraph.Tests.Storage.CrashExploration;

/// <summary>A bug that can be enabled in a <see cref="ToyStore"/>.</summary>
internal enum ToyDefect
{
    None,

    /// <summary>The new file is not flushed before it is renamed.</summary>
    NoFlush,

    /// <summary>The folder is not flushed after the rename.</summary>
    NoFolderFlush,

    OverwritesInPlace,

    AcknowledgesBeforeFlush,

    /// <summary>A failed flush is retried, and the result of the retry is trusted.</summary>
    RetriesFlush,

    /// <summary>Data found on opening is assumed to be durable.</summary>
    TrustsWhatItFinds,

    /// <summary>Opening the store ignores cancellation and keeps writing.</summary>
    IgnoresCancellation,

    /// <summary>The checksum is not verified.</summary>
    ReadsUnchecked,
}
