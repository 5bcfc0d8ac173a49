using SimGraph.Runtime.Network;

namespace SimGraph.Hosting.Model.Servers.Nats;

/// <summary>The image <c>nats</c>.</summary>
internal sealed class NatsPreset : Preset
{
    /// <summary>The configuration files of the images. They open the monitoring port.</summary>
    private static readonly string[] OwnFiles = ["/nats-server.conf", "/etc/nats/nats-server.conf"];
    private static readonly string[] Monitoring = ["--http_port", "8222"];

    public override string Repository => "nats";

    public override string Title => "NATS";

    public override string Program => "nats-server";

    public override string UnknownFeature => "unknown field \"[^\"]*\"|flag provided but not defined.*";

    public override HostedProgram Configure(HostedService service, HostedProgram program)
    {
        string[] words = [.. program.Arguments];
        if (words is [])
        {
            return program with { Arguments = Array.Find(OwnFiles, IsMounted) is { } file ? ["--config", file] : Monitoring };
        }

        int place = Array.FindIndex(words, static word => word is "-c" or "-config" or "--config");
        return place >= 0 && words[place..] is [_, var named, ..] && OwnFiles.Contains($"/{named.TrimStart('.', '/')}") && !IsMounted(named)
            ? program with { Arguments = [.. words[..place], .. Monitoring, .. words[(place + 2)..]] }
            : ServerCommand.Append(this, program);

        bool IsMounted(string file) => ServiceFiles.Find(service, file) is not null;
    }

    public override async Task<string?> ProbeAsync(
        IConnection connection, IReadOnlyDictionary<string, string> variables, CancellationToken cancellationToken)
    {
        string answer = await ProbeRequest.OfLine("PING").SendAsync(connection, cancellationToken);
        return answer.StartsWith("INFO ", StringComparison.Ordinal) ? null : WrongAnswer;
    }
}
