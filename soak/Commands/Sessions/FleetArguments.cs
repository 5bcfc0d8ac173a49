using System.CommandLine;
using SimGraph.Soak.Commands.Arguments;
using SimGraph.Soak.Nightly.Fleet;

namespace SimGraph.Soak.Commands.Sessions;

/// <summary>The options of <c>simgraph soak</c> for machines that share a PostgreSQL database.</summary>
internal sealed class FleetArguments
{
    private const long SeedsMax = 1_000_000_000;
    private static readonly TimeSpan LeaseMin = TimeSpan.FromSeconds(3);

    private readonly Option<string?> _postgres = new("--postgres")
    {
        Description = "Share work and results with other machines in this database, instead of --state: "
            + "\"Host=db;Database=soak;Username=ci\", with the password in PGPASSWORD.",
        HelpName = "CONNECTION",
    };

    private readonly Option<string?> _campaign = new("--campaign")
    {
        Description = "With --postgres: machines with the same name, commit, build and seeds work together.",
        HelpName = "NAME",
    };

    private readonly Option<long?> _seeds =
        CampaignArguments.Seeds("With --postgres: how many seeds of each test, or scenario and profile.");

    private readonly Option<TimeSpan?> _lease = Parsing.DurationOption(
        "--lease", "With --postgres: after this time, the work of a machine that has died goes to another one. Default 1m.");

    private readonly Option<TimeSpan?> _reconnect = Parsing.DurationOption(
        "--reconnect", "With --postgres: wait this long for a database that is away, such as during its restart. Default 5m.");

    public IEnumerable<Option> Options => [_postgres, _campaign, _seeds, _lease, _reconnect];

    /// <summary>Returns null for a machine that works alone.</summary>
    /// <exception cref="UsageException">The options are incompatible.</exception>
    public FleetOptions? Of(ParseResult parsed) =>
        (parsed.GetValue(_postgres), parsed.GetValue(_campaign), parsed.GetValue(_seeds), parsed.GetValue(_lease)) switch
        {
            (null, null, null, null) when parsed.GetValue(_reconnect) is null => null,
            (null, _, _, _) => throw new UsageException("--campaign, --seeds, --lease and --reconnect need --postgres"),
            (_, _, > SeedsMax, _) => throw new UsageException($"--seeds: at most {SeedsMax}"),
            (_, _, _, { } lease) when lease < LeaseMin => throw new UsageException($"--lease: at least {LeaseMin.TotalSeconds}s"),
            ({ } server, { } name, { } seeds, var lease) => new FleetOptions(
                server, name, seeds, lease ?? TimeSpan.FromMinutes(1), parsed.GetValue(_reconnect) ?? TimeSpan.FromMinutes(5)),
            _ => throw new UsageException("--postgres needs --campaign and --seeds"),
        };
}
