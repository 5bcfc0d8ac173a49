using System.CommandLine;
using System.Globalization;
using Microsoft.Extensions.Logging;
using SimGraph.Http;
using SimGraph.Replication.Client;
using SimGraph.Runtime;
using SimGraph.Transfer;
using SimGraph.Transfer.Importing;

namespace SimGraph.Server;

/// <summary>Imports files into a running cluster.</summary>
internal sealed class ImportCommand : Command
{
    private const int Clients = 8;

    private readonly Argument<string[]> _files = new("file")
    {
        Description = "Files whose names end with .jsonl, .ndjson, .csv, .tsv, .txt, .graphml, .xml, or .v and .e, all also with .gz. "
            + "LABEL=FILE gives the nodes of a CSV file a label, TYPE=FILE the edges a type.",
        Arity = ArgumentArity.OneOrMore,
    };

    private readonly Option<string?> _name = new("--name")
    {
        Description = "Name of this import. The same files are added once for each name.",
    };

    private readonly Option<string[]> _key = new("--key")
    {
        Description = "PROPERTY, or LABEL=PROPERTY for each label, that identifies the nodes. Rows then update and link the nodes of the "
            + "graph. Without it, every row is added.",
    };

    private readonly Option<bool> _createEnds = new("--create-ends")
    {
        Description = "With --key: the end of an edge becomes a node if none has its key.",
    };

    private readonly Option<EdgeRule> _edges = new("--edges")
    {
        HelpName = "match|update|add",
        Description = "With --key: a row matches an equal edge, and is refused if its ends have a different one of its type. "
            + "'update' corrects that edge instead; 'add' adds every row.",
    };

    private readonly ClusterArguments _cluster = new("--to");

    public ImportCommand()
        : base("import", "Import a graph from files. If it is interrupted, start it again: nothing is imported twice.")
    {
        Arguments.Add(_files);
        Options.Add(_name);
        Options.Add(_key);
        Options.Add(_createEnds);
        Options.Add(_edges);
        _cluster.AddTo(this);
        SetAction(
            (parsed, cancellationToken) => JobProcess.RunAsync((logging, token) => RunAsync(parsed, logging, token), cancellationToken));
    }

    private async Task RunAsync(ParseResult parsed, ILoggerFactory logging, CancellationToken cancellationToken)
    {
        ImportFile[] files = [.. parsed.GetValue(_files)!.Select(FileOf)];
        ImportKeys? keys = ImportKeys.Parse(
            parsed.GetValue(_key) is [_, ..] named ? string.Join(',', named) : null, parsed.GetValue(_createEnds),
            parsed.GetValue(_edges));
        var options = new ClientOptions
        {
            Addresses = _cluster.Addresses(parsed),
            ClusterId = _cluster.Cluster(parsed),
            Waiting = new WaitingReport(TimeProvider.System),
        };

        // The disk is never used.
        IPlatform platform = await _cluster.OpenAsync(parsed, Path.GetTempPath(), logging, cancellationToken);
        GraphClient[] clients = [.. Enumerable.Range(0, Clients).Select(_ => new GraphClient(platform, options))];
        try
        {
            var importer = new GraphImporter(
                [.. clients.Select(static client => new ClusterConnection(client))], new ImportReport(TimeProvider.System))
            {
                Keys = keys,
            };
            ImportSummary summary = await importer.ImportAsync(files, parsed.GetValue(_name), cancellationToken);
            Console.WriteLine(Describe(summary, hasKey: keys is not null));
            foreach (IgnoredCount part in summary.Ignored)
            {
                Console.WriteLine(string.Create(CultureInfo.InvariantCulture, $"ignored in {part.File}: {part.What} ({part.Count})"));
            }
        }
        catch (OutcomeUnknownException exception)
        {
            throw new TimeoutException($"{exception.Message}; start the same import again to continue", exception);
        }
        catch (InvalidDataException exception)
        {
            throw new FormatException(exception.Message, exception);
        }
        finally
        {
            foreach (GraphClient client in clients)
            {
                await client.StopAsync();
            }
        }
    }

    private static ImportFile FileOf(string argument)
    {
        int tag = File.Exists(argument) ? -1 : argument.IndexOf('=', StringComparison.Ordinal);
        string path = argument[(tag + 1)..];
        if (!File.Exists(path))
        {
            throw new FormatException($"{path}: there is no such file");
        }

        using (FileStream stream = File.OpenRead(path))
        {
            if (!stream.CanSeek)
            {
                throw new FormatException($"{path}: an import reads its files several times, so they must be files and not pipes");
            }
        }

        return new ImportFile(path, FileFormats.Of(path), tag <= 0 ? null : argument[..tag], () => Open(path));
    }

    private static Stream Open(string path)
    {
        FileStream stream = File.OpenRead(path);
        return FileFormats.IsCompressed(path)
            ? new DecompressedBody(stream, "gzip") { Refusal = why => new InvalidDataException($"{path} is truncated, or not gzip: {why}") }
            : stream;
    }

    private static string Describe(ImportSummary summary, bool hasKey)
    {
        static string Count((long Nodes, long Edges) of) =>
            string.Create(CultureInfo.InvariantCulture, $"{of.Nodes} nodes and {of.Edges} edges");
        string all = Count((summary.Nodes, summary.Edges));
        string continued = summary.Before > 0 ? "; an earlier attempt had begun this import" : string.Empty;
        return (summary.WasDone, hasKey) switch
        {
            (true, false) => $"these files were imported before ({all}); to import them once more, give --name",
            (false, false) => $"imported {all}, and added all of them: without --key, no row updates an existing node{continued}",
            _ => $"imported {all}: added {Count(summary.Added)}, and matched {Count(summary.Matched)} of the graph"
                + (summary.WasDone ? "; the edges were added before, and need a new --name to be added once more" : continued),
        };
    }
}
