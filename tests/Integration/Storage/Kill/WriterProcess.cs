using System.Globalization;

namespace SimGraph.Tests.Storage.Kill;

/// <summary>One run of the writer, from its start to SIGKILL. Records the writes that it acknowledged.</summary>
internal sealed class WriterProcess
{
    private readonly Dictionary<string, ulong> _acknowledged = [];

    /// <summary>The number of complete lines that the writer printed.</summary>
    public int Lines { get; private set; }

    /// <summary>The highest number that was acknowledged under a name; 0 for none.</summary>
    public ulong Acknowledged(string name) => _acknowledged.GetValueOrDefault(name);

    /// <summary>Starts a writer, kills it after the given number of lines, and reads its remaining output.</summary>
    public static async Task<WriterProcess> RunAsync(string folder, int linesUntilDeath)
    {
        var run = new WriterProcess();
        using var process = new TestProcess(TestProcess.Dotnet("simgraph-storage-writer.dll", folder));
        Task<string> errors = process.StandardError.ReadToEndAsync();
        bool killed = false;
        string rest = string.Empty;
        char[] buffer = new char[4096];
        while (true)
        {
            if (!killed && run.Lines >= linesUntilDeath)
            {
                process.Kill();
                killed = true;
            }

            int count = await process.StandardOutput.ReadAsync(buffer);
            if (count == 0)
            {
                break;
            }

            // Ignore a line that the kill truncated.
            string[] lines = (rest + new string(buffer, 0, count)).Split('\n');
            rest = lines[^1];
            run.Note(lines.AsSpan(..^1));
        }

        await process.WaitForExitAsync();
        return killed ? run
            : throw new InvalidOperationException($"the writer ended by itself, with code {process.ExitCode}: {await errors}");
    }

    private void Note(ReadOnlySpan<string> lines)
    {
        foreach (string line in lines)
        {
            int space = line.IndexOf(' ', StringComparison.Ordinal);
            string name = line[..space];
            ulong number = ulong.Parse(line.AsSpan(space + 1), NumberStyles.None, CultureInfo.InvariantCulture);
            _acknowledged[name] = Math.Max(number, _acknowledged.GetValueOrDefault(name));
            Lines++;
        }
    }
}
