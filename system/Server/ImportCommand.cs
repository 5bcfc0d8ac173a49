using System.CommandLine;
using System.Globalization;
using Microsoft.Extensions.Logging;
using SimGraph.Http;
using SimGraph.Replication.Client;
using SimGraph.Runtime;
using SimGraph.Storage.Graph;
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
        Description = "Name of this import. The same files are imported once for each name.",
    };

    private readonly Option<string?> _earlier = new("--earlier")
    {
        Description = "What to do with the nodes and edges of an earlier import that this one corrects or repeats. By default such an "
            + "import is refused. delete also removes the edges that were added to those nodes since.",
    };

    private readonly Option<ulong> _replace = new("--replace")
    {
        Description = "Like --earlier delete, and also deletes the import with this number if the files only resemble it. The refusal of "
            + "such files gives the number.",
    };

    private readonly ClusterArguments _cluster = new("--to");

    public ImportCommand()
        : base("import", "Import a graph from files. If it is interrupted, start it again: nothing is imported twice.")
    {
        Arguments.Add(_files);
        Options.Add(_name);
        Options.Add(_earlier.AcceptOnlyFromAmong("delete", "keep"));
        Options.Add(_replace);
        _cluster.AddTo(this);
        SetAction(
            (parsed, cancellationToken) => JobProcess.RunAsync((logging, token) => RunAsync(parsed, logging, token), cancellationToken));
    }

    private async Task RunAsync(ParseResult parsed, ILoggerFactory logging, CancellationToken cancellationToken)
    {
        ImportFile[] files = [.. parsed.GetValue(_files)!.Select(FileOf)];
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
                Earlier = parsed.GetValue(_earlier) is { } word ? Enum.Parse<EarlierElements>(word, ignoreCase: true)
                    : parsed.GetValue(_replace) == 0 ? null : EarlierElements.Delete,
                Replaced = new ElementId(parsed.GetValue(_replace)),
            };
            ImportSummary summary = await importer.ImportAsync(files, parsed.GetValue(_name), cancellationToken);
            Console.WriteLine(Describe(summary));
            if (summary.Deleted is (var nodes, var edges) and not (0, 0))
            {
                Console.WriteLine(
                    string.Create(CultureInfo.InvariantCulture, $"deleted {nodes} nodes and {edges} edges of an earlier import"));
            }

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

    private static string Describe(ImportSummary summary)
    {
        string what = string.Create(CultureInfo.InvariantCulture, $"{summary.Nodes} nodes and {summary.Edges} edges");
        return summary switch
        {
            { WasDone: true } => $"these files were imported before ({what}); to import them once more, give --name",
            { Before: > 0 } => string.Create(
                CultureInfo.InvariantCulture,
                $"imported {what}; an earlier attempt had done {summary.Before} of {summary.Commands} commands"),
            _ => $"imported {what}",
        };
    }
}
