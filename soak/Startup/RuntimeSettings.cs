// Some runtime settings suit only some commands, and can be set only through the environment. The runtime expects hexadecimal numbers.
//
// - Campaigns: the size of generation 0 determines how often the live objects of a simulated world are copied.
// - A single run: most of its time goes into compiling methods that are called a few times. It uses quick JIT, optimizes only very hot
//   methods, and needs no garbage collection.
// - Tests: they run in other processes, so this one also spends most of its time on compiling.
// - Precompiled code starts fast, but is slower than optimized code, so only short commands use it: 300 seeds take a quarter longer.
// - Long campaigns: profile-guided optimization, which pays off after a few minutes, applies only to code that starts with quick JIT.
//
// This code is compiled before the restart, and again after it, so it avoids LINQ and generic code over value types.
//
// On Linux, simgraph restarts itself once with these variables, and does not pass them to child processes. An empty DOTNET_ADDITIONAL_DEPS
// turns off the precompiled code of demo, repro, shrink and cause.


namespace SimGraph.Soak.Startup;

/// <summary>Chooses the runtime's environment variables for a command. Variables that the user has set are kept.</summary>
internal static class RuntimeSettings
{
    private const long LongCampaignSeeds = 10_000;

    /// <summary>128 MiB: the garbage of about six cluster runs.</summary>
    private const string LargeYoungestGeneration = "DOTNET_GCgen0size=0x8000000";

    private const string QuickCode = "DOTNET_TC_QuickJit=1";
    private const string NoProfiling = "DOTNET_TieredPGO=0";
    private const string OnlyHotMethods = "DOTNET_TC_CallCountThreshold=0x1000";
    private const string OnlyHottestMethods = "DOTNET_TC_CallCountThreshold=0x4000";

    /// <summary>Otherwise each first call of a method postpones the optimization of all others.</summary>
    private const string CountAtOnce = "DOTNET_TC_CallCountingDelayMs=0";

    /// <summary>Otherwise the runtime maps a page of code a second time for each method and stub that it writes.</summary>
    private const string WritableCode = "DOTNET_EnableWriteXorExecute=0";

    private static readonly TimeSpan LongCampaign = TimeSpan.FromMinutes(10);

    /// <summary>Returns the settings that the user has not overridden, as <c>NAME=value</c>.</summary>
    public static string[] Of(string[] args) => Unset(For(args, PrecompiledCode.FindDependencyFile(AppContext.BaseDirectory)));

    public static IEnumerable<KeyValuePair<string, string?>> OfCampaign(TimeSpan time) =>
        Unset(ForCampaign(time, precompiled: [])).Select(static setting => setting.Split('=', 2))
            .Select(static parts => new KeyValuePair<string, string?>(parts[0], parts[1]));

    public static string NameOf(string setting) => setting[..setting.IndexOf('=', StringComparison.Ordinal)];

    /// <param name="args">The command line.</param>
    /// <param name="dependencyFile">The file that selects precompiled code; null if there is none.</param>
    internal static string[] For(string[] args, string? dependencyFile)
    {
        string[] precompiled = dependencyFile is null ? [] : [$"DOTNET_ADDITIONAL_DEPS={dependencyFile}"];
        return args switch
        {
            ["repro" or "demo", ..] =>
                [QuickCode, NoProfiling, OnlyHotMethods, WritableCode, LargeYoungestGeneration, .. ShowsFrames(args) ? [] : precompiled],
            ["test", ..] => [QuickCode, NoProfiling, OnlyHotMethods, WritableCode],
            ["run" or "explore", ..] => ForCampaign(ExpectedTime(args), precompiled: []),
            ["shrink" or "cause", ..] => ForCampaign(TimeSpan.Zero, precompiled),
            ["states", ..] => ForCampaign(TimeSpan.Zero, precompiled: []),
            _ => [],
        };
    }

    private static string[] ForCampaign(TimeSpan time, string[] precompiled) =>
        time >= LongCampaign ? [LargeYoungestGeneration, WritableCode, QuickCode]
        : precompiled.Length > 0 ? [LargeYoungestGeneration, WritableCode, NoProfiling, OnlyHottestMethods, CountAtOnce, .. precompiled]
        : [LargeYoungestGeneration, WritableCode, NoProfiling];

    // Precompiled code is optimized: inlined methods are missing from its stacks, and a debugger cannot show all variables.
    private static bool ShowsFrames(string[] args) =>
        Array.Exists(args, static word => word.Split('=', ':')[0] is "--stacks" or "--break" or "--picture");

    // The real parser takes longer to start than the process itself. Missing an argument form here only costs speed.
    private static TimeSpan ExpectedTime(string[] args)
    {
        string? ValueOf(string option) => Array.IndexOf(args, option) is >= 0 and int at && at + 1 < args.Length ? args[at + 1] : null;
        return (ValueOf("--time") ?? ValueOf("--cpu-time")) is { } text && DurationText.TryParse(text) is { } time ? time
            : long.TryParse(ValueOf("--seeds"), out long seeds) && seeds >= LongCampaignSeeds ? LongCampaign : TimeSpan.Zero;
    }

    private static string[] Unset(string[] settings) =>
        Array.FindAll(settings, static setting => Environment.GetEnvironmentVariable(NameOf(setting)) is null);
}
