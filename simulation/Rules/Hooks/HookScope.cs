namespace SimGraph.Rules.Hooks;

/// <summary>Where a <see cref="LibraryHook"/> is used. Elsewhere, nothing is lost without its member.</summary>
[Flags]
internal enum HookScope
{
    /// <summary>Every hosted run.</summary>
    Runs = 1,

    /// <summary>The runs that judge stops: those of tests, and those with <c>--leaks</c>.</summary>
    Stops = 2,

    /// <summary>The runs of tests.</summary>
    Tests = 4,

    /// <summary>An Aspire AppHost, while the driver reads its model.</summary>
    AppHosts = 8,

    All = Runs | Stops | Tests | AppHosts,
}
