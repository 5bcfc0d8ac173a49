namespace SimGraph.Soak.Tools.Mutants.Generic;

/// <summary>A kind of mistake in a stop path. The names are part of mutant ids.</summary>
internal enum StopMistake
{
    /// <summary>A wait gets <see cref="CancellationToken.None"/>.</summary>
    LostToken,

    /// <summary>A stop, cancellation, closing, release or last flush is left out.</summary>
    SkippedRelease,

    /// <summary>A stop, closing or wait is begun, but not awaited.</summary>
    StopNotAwaited,

    /// <summary>A pending call is neither answered nor failed.</summary>
    SkippedAnswer,
}
