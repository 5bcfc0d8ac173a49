// Some runtime settings suit only some commands, and can be set only through the environment.
//
// - Campaigns: the size of generation 0 determines how often the live objects of a simulated world are copied.
// - A single run: most of its time goes into compiling methods that are called a few times. Quick JIT takes 1.9 instead of 4.9 CPU
//   seconds.
// - Long campaigns: profile-guided optimization, which pays off after a few minutes, applies only to code that starts with quick JIT.

using SimGraph.Soak.Commands;

namespace SimGraph.Soak;

/// <summary>Chooses the runtime's environment variables for a command. Variables that the user has set are kept.</summary>
internal static class RuntimeSettings
{
    private const long LongCampaignSeeds = 10_000;
    private static readonly TimeSpan LongCampaign = TimeSpan.FromMinutes(10);

    /// <summary>128 MiB (the runtime expects hexadecimal): the garbage of about six cluster runs.</summary>
    private static readonly KeyValuePair<string, string?> LargeYoungestGeneration = new("DOTNET_GCgen0size", "0x8000000");

    private static readonly KeyValuePair<string, string?> QuickCode = new("DOTNET_TC_QuickJit", "1");

    public static KeyValuePair<string, string?>[] Of(string[] args) => args switch
    {
        ["repro" or "test", ..] => Unset(QuickCode),
        ["run" or "explore" or "guide", ..] => OfCampaign(ExpectedTime(args)),
        ["mutants" or "shrink" or "cause", ..] => Unset(LargeYoungestGeneration),
        _ => [],
    };

    public static KeyValuePair<string, string?>[] OfCampaign(TimeSpan time) =>
        time >= LongCampaign ? Unset(LargeYoungestGeneration, QuickCode) : Unset(LargeYoungestGeneration);

    // The real parser takes longer to start than the process itself. Missing an argument form here only costs speed.
    private static TimeSpan ExpectedTime(string[] args)
    {
        string ValueOf(string option) => args.SkipWhile(word => word != option).Skip(1).FirstOrDefault(string.Empty);
        return Parsing.TryDuration(ValueOf("--time"))
            ?? (long.TryParse(ValueOf("--seeds"), out long seeds) && seeds >= LongCampaignSeeds ? LongCampaign : TimeSpan.Zero);
    }

    private static KeyValuePair<string, string?>[] Unset(params KeyValuePair<string, string?>[] settings) =>
        Array.FindAll(settings, static setting => Environment.GetEnvironmentVariable(setting.Key) is null);
}
