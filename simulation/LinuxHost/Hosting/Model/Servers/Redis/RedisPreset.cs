using SimGraph.Runtime.Network;

namespace SimGraph.Hosting.Model.Servers.Redis;

/// <summary>The image <c>redis</c>.</summary>
internal class RedisPreset : Preset
{
    private const string ProtectedMode = "protected-mode";

    public override string Repository => "redis";

    public override string Title => "Redis";

    public override string Program => "redis-server";

    public override IEnumerable<string> Clients => ["redis-cli"];

    public override string WorkingFolder => "/data";

    public override string UnknownFeature =>
        @"ERR [Uu]nknown (?:command|subcommand|option)[^,\n]{0,60}|ERR syntax error|Unknown Redis command|Bad directive";

    public override ServerPackages PackagesOf(PresetImage image) => base.PackagesOf(image) with { Dnf = Repository };

    // The server of the image is compiled with another default, so that other containers can connect without a password.
    public override HostedProgram Configure(HostedService service, HostedProgram program)
    {
        string[] words = ServerCommand.WordsOf(program);
        bool isChosen = words.Contains($"--{ProtectedMode}") || words.Where(static word => !word.Contains('\0'))
            .SelectMany(word => ServiceFiles.ReadText(service, word)?.Split('\n') ?? [])
            .Any(static line => line.TrimStart().StartsWith(ProtectedMode, StringComparison.OrdinalIgnoreCase));
        return ServerCommand.Append(this, program, isChosen ? [] : [$"--{ProtectedMode}", "no"]);
    }

    // A power loss can tear the end of the append-only file. From version 7 on, a manifest lists its parts.
    public override string? FindRepair(string log, IEnumerable<string> files) =>
        log.Contains($"{Repository}-check-aof", StringComparison.Ordinal)
        && files.Where(static file => Path.GetExtension(file) is ".manifest" or ".aof")
            .Where(static file => !Path.GetFileName(file).StartsWith("temp-", StringComparison.Ordinal))
            .OrderBy(static file => Path.GetExtension(file) == ".aof").FirstOrDefault() is { } found
            ? $"echo y | {Repository}-check-aof --fix {ServerCommand.Quote(found)}" : null;

    public override async Task<string?> ProbeAsync(
        IConnection connection, IReadOnlyDictionary<string, string> variables, CancellationToken cancellationToken)
    {
        string answer = await ProbeRequest.OfLine("PING").SendAsync(connection, cancellationToken);
        return answer.Split(' ', '\r')[0] switch
        {
            "+PONG" or "-NOAUTH" or "-NOPERM" => null,
            ['-', ..] => $"answers: {answer[1..].TrimEnd()}",
            _ => WrongAnswer,
        };
    }
}
