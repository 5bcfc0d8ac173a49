namespace SimGraph.Hosting.Model.Servers.Redis;

/// <summary>The image <c>valkey/valkey</c>, which also has its programs under the names of Redis.</summary>
internal sealed class ValkeyPreset : RedisPreset
{
    private const string RedisClient = "redis-cli";

    public override string Repository => "valkey";

    public override IEnumerable<string> Images => ["valkey/valkey"];

    public override string Title => "Valkey";

    public override string Program => "valkey-server";

    public override IEnumerable<string> Clients => ["valkey-cli", RedisClient];

    public override bool IsProgram(string name) => name == Program || name == base.Program;

    public override IEnumerable<ServerDifference> DifferencesOf(InstalledServer server, HostedService service)
    {
        // Testcontainers.Redis waits until this client succeeds.
        if (ServerCommand.Find(server, [RedisClient]) is null)
        {
            yield return new($"{Title} lacks the {RedisClient} of its image", "add a link of that name to valkey-cli", Errors: null);
        }
    }
}
