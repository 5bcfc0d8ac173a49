// Some settings of the runtime suit one command and not another, and only the environment can set them.
//
// - Campaigns: the size of the youngest generation decides how often everything that lives in a simulated world is copied.
// - A single run: most of its time is the compilation of methods that are called a few times. Quick code takes 1.9 instead of 4.9 CPU
//   seconds.
// - Long campaigns: only code that starts as quick code is profiled and then optimized for what it does, which pays after some minutes.

using SimGraph.Soak.Commands;

namespace SimGraph.Soak;

/// <summary>Chooses the environment variables of the runtime for a command. Those that the user has set stay as they are.</summary>
internal static class RuntimeSettings
{
    private const long LongCampaignSeeds = 10_000;
    private static readonly TimeSpan LongCampaign = TimeSpan.FromMinutes(10);

    /// <summary>128 MiB, in hexadecimal as the runtime reads it: the garbage of some six runs of a cluster.</summary>
    private static readonly KeyValuePair<string, string?> LargeYoungestGeneration = new("DOTNET_GCgen0size", "0x8000000");

    private static readonly KeyValuePair<string, string?> QuickCode = new("DOTNET_TC_QuickJit", "1");

    public static KeyValuePair<string, string?>[] Of(string[] args) => args switch
    {
        ["repro", ..] => Unset(QuickCode),
        ["run" or "explore" or "guide", ..] => OfCampaign(ExpectedTime(args)),
        ["mutants" or "shrink" or "cause", ..] => Unset(LargeYoungestGeneration),
        _ => [],
    };

    public static KeyValuePair<string, string?>[] OfCampaign(TimeSpan time) =>
        time >= LongCampaign ? Unset(LargeYoungestGeneration, QuickCode) : Unset(LargeYoungestGeneration);

    // The real parser takes longer to start than the whole process. A form that is missed here only costs speed.
    private static TimeSpan ExpectedTime(string[] args)
    {
        string ValueOf(string option) => args.SkipWhile(word => word != option).Skip(1).FirstOrDefault(string.Empty);
        return Parsing.TryDuration(ValueOf("--time"))
            ?? (long.TryParse(ValueOf("--seeds"), out long seeds) && seeds >= LongCampaignSeeds ? LongCampaign : TimeSpan.Zero);
    }

    private static KeyValuePair<string, string?>[] Unset(params KeyValuePair<string, string?>[] settings) =>
        Array.FindAll(settings, static setting => Environment.GetEnvironmentVariable(setting.Key) is null);
}
