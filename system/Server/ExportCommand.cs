using System.Collections.Immutable;
using System.CommandLine;
using System.Globalization;
using Microsoft.Extensions.Logging.Abstractions;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Client;
using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Production;
using SimGraph.Transfer;
using SimGraph.Transfer.Exporting;

namespace SimGraph.Server;

/// <summary>Exports the graph of a running cluster.</summary>
internal sealed class ExportCommand : Command
{
    private const string Unfinished = ".partial";

    private readonly Argument<string[]> _files = new("file")
    {
        Description = "A file whose name ends with .jsonl or .graphml, or two with .csv: nodes, then edges. Without it, JSON lines go to "
            + "standard output.",
        Arity = new ArgumentArity(0, 2),
    };

    private readonly ClusterArguments _cluster = new("--from");

    public ExportCommand()
        : base("export", "Export the graph as it is now to a file.")
    {
        Arguments.Add(_files);
        _cluster.AddTo(this);
        SetAction(
            (parsed, cancellationToken) => JobProcess.RunAsync((_, token) => RunAsync(parsed, token), cancellationToken));
    }

    private async Task RunAsync(ParseResult parsed, CancellationToken cancellationToken)
    {
        string[] files = parsed.GetValue(_files) ?? [];
        using var folder = new TemporaryFolder();
        if (files.Length == 0)
        {
            await using Stream output = NamedOutput.OpenStandard();
            await ExportAsync(parsed, folder, FileFormat.JsonLines, [output], cancellationToken);
            return;
        }

        FileFormat[] formats = [.. files.Select(FileFormats.Of).Distinct()];
        if (formats.Length != 1 || files.Distinct(StringComparer.Ordinal).Count() != files.Length || files.Any(FileFormats.IsCompressed))
        {
            throw new FormatException("an export is one file of .jsonl or .graphml, or two files of .csv");
        }

        // Write under a temporary name, so that a file with the final name is always complete, even after a power failure.
        List<Stream> targets = [];
        try
        {
            targets.AddRange(files.Select(file => new NamedOutput(folder.CreateUnfinished(file + Unfinished), file + Unfinished)));
            await ExportAsync(parsed, folder, formats[0], targets, cancellationToken);
            await EndAsync(targets);
            foreach (string file in files)
            {
                await FlushAsync(Path.GetFullPath(file + Unfinished), cancellationToken);
            }
        }
        catch
        {
            try
            {
                // Closing a file writes its buffer, which fails again on a full disk.
                await EndAsync(targets);
            }
            finally
            {
                Array.ForEach(files[..targets.Count], static file => File.Delete(file + Unfinished));
            }

            throw;
        }

        Array.ForEach(files, static file => File.Move(file + Unfinished, file, overwrite: true));
    }

    // FileStream.Flush does not report every failure of fsync.
    private static async Task FlushAsync(string path, CancellationToken cancellationToken)
    {
        var disk = new FileSystemDisk(Path.GetDirectoryName(path)!);
        await using IFile file = await disk.OpenAsync(Path.GetFileName(path), FileOpenMode.Existing, cancellationToken);
        await file.FlushAsync(cancellationToken);
    }

    private static async Task EndAsync(List<Stream> targets)
    {
        foreach (Stream target in targets)
        {
            await target.DisposeAsync();
        }
    }

    private async Task ExportAsync(
        ParseResult parsed, TemporaryFolder folder, FileFormat format, IReadOnlyList<Stream> targets, CancellationToken cancellationToken)
    {
        var writer = GraphFileWriter.Of(format, targets, parsed.GetValue(_files));

        // The logs of backup and restore would clutter the output.
        IPlatform platform = await _cluster.OpenAsync(parsed, folder.Path, NullLoggerFactory.Instance, cancellationToken);
        GraphContent content = await new GraphExporter(platform).ExportAsync(
            await LeaderFirstAsync(platform, parsed, cancellationToken), _cluster.Cluster(parsed), writer, cancellationToken);
        await Console.Error.WriteLineAsync(
            string.Create(CultureInfo.InvariantCulture, $"exported {content.Nodes} nodes and {content.Edges} edges"),
            CancellationToken.None);
    }

    /// <summary>Puts the leader first, because it has every acknowledged write and other members may lag.</summary>
    private async Task<ImmutableArray<NetworkAddress>> LeaderFirstAsync(
        IPlatform platform, ParseResult parsed, CancellationToken cancellationToken)
    {
        ImmutableArray<NetworkAddress> given = _cluster.Addresses(parsed);
        var options = new ClientOptions
        {
            Addresses = given, ClusterId = _cluster.Cluster(parsed), Waiting = new WaitingReport(TimeProvider.System),
        };
        var administrator = new ClusterAdministrator(platform, options);
        try
        {
            ClusterDescription cluster = await administrator.DescribeAsync(cancellationToken);
            return cluster.Leader is { } leader && cluster.Membership.Find(leader) is { } member
                ? [NetworkAddress.Parse(member.Address), .. given]
                : given;
        }
        finally
        {
            await administrator.StopAsync();
        }
    }
}
