// A process can be killed at any moment, so its files never wait for a handler to make them true. From Begin on, each file has the results
// so far, and says that the command did not finish. Only Close removes that sentence, or replaces it with the real cause. A pipe cannot
// take a text back, so it gets only the last one.
//
// An empty file would hide the cause of a failure, and the file of an earlier pass would hide the failure itself. A command publishes a
// function from its failure to a text, so a late failure, such as that of the baseline, keeps the findings. That function runs at least
// twice, and must not need a database or a process. A refused command line may have a wrong path too, so it replaces only files that begin
// with the same word as their format does.

namespace SimGraph.Soak.Results;

/// <summary>Keeps the result files of one command true, from its start to each of its ends. Not thread-safe.</summary>
internal sealed class ResultFiles(IEnumerable<ResultFile> files, TextWriter error)
{
    private readonly Entry[] _entries = [.. files.Select(static file => new Entry(file))];
    private CommandFailure? _failure;

    /// <summary>Replaces the results of earlier commands.</summary>
    /// <exception cref="UsageException">A requested file cannot be written.</exception>
    public void Begin()
    {
        Write(_entries.Where(static entry => entry.Output.IsReplaceable), CommandFailure.Unfinished);
        foreach (Entry entry in _entries.Where(static entry => entry.Problem is not null))
        {
            // Even a full disk lets the earlier results be removed.
            entry.Output.TryDelete();
        }

        if (Array.Find(_entries, static entry => entry.FailsCommand) is { } failed)
        {
            throw new UsageException(failed.Message);
        }
    }

    /// <summary>Gives the file of an option its results, if there is such a file.</summary>
    /// <returns>Why the file cannot be written; null if nothing is wrong.</returns>
    public string? Publish(string option, ResultText text)
    {
        Entry[] entries = Array.FindAll(_entries, entry => entry.File.Option == option);
        Array.ForEach(entries, entry => entry.Text = text);
        Write(entries.Where(static entry => entry.Output.IsReplaceable), CommandFailure.Unfinished);
        return entries.FirstOrDefault()?.Problem;
    }

    /// <summary>Gives each <see cref="ResultFormat"/> its results.</summary>
    public void Publish(SearchResults results)
    {
        foreach (ResultFormat format in ResultFormat.All)
        {
            Publish(format.Option, failure => format.Write(results.After(failure)));
        }
    }

    /// <summary>Prints why the command ends early, keeps that for the files, and returns the exit code.</summary>
    public int Fail(CommandFailure failure)
    {
        _failure = failure;
        error.WriteLine($"simgraph: {Launcher.AdaptMessage(failure.Message)}");
        return failure.ExitCode;
    }

    /// <summary>Writes the last texts. A file that fails hides no finding, but turns a pass into a usage error.</summary>
    /// <returns>The final exit code.</returns>
    public int Close(int exitCode)
    {
        // A command that prints its partial results after Ctrl-C returns this code without an exception.
        _failure ??= exitCode == ExitCodes.Interrupted ? CommandFailure.Interrupted : null;

        // A pipe may block, so it comes last.
        Entry[] replaceable = Array.FindAll(_entries, static entry => entry.Output.IsReplaceable);
        Write(replaceable, _failure, exitCode);
        foreach (Entry pipe in _entries.Except(replaceable))
        {
            Write([pipe], CauseSoFar(exitCode), exitCode);
        }

        // The other files must tell that one has failed.
        CommandFailure? cause = CauseSoFar(exitCode);
        if (cause != _failure)
        {
            Write(replaceable.Where(static entry => entry.Problem is null), cause);
        }

        foreach (Entry entry in _entries.Where(entry => entry.FailsCommand && entry.Message != _failure?.Message))
        {
            error.WriteLine($"simgraph: {entry.Message}");
        }

        return cause?.ExitCode ?? exitCode;
    }

    /// <summary>
    /// Ends a command that has not begun, because its command line is wrong. A path may be wrong too, as in <c>--junit compose.yaml</c>,
    /// so a file of another kind is kept.
    /// </summary>
    public int Refuse(CommandFailure failure)
    {
        bool MayWrite(Entry entry)
        {
            if (entry.Output.Beginning() is { } earlier)
            {
                return KindOf(earlier) == KindOf(entry.File.WithoutResults(failure));
            }

            // Nothing would be lost. But a refused command creates no folder, and no page that the user has not asked for.
            return entry.File.IsRequested && entry.Output.HasFolder;
        }

        int exitCode = Fail(failure);
        Write(_entries.Where(MayWrite).OrderByDescending(static entry => entry.Output.IsReplaceable), failure);
        return exitCode;
    }

    // The first word of a text, such as "<testsuites" or "##". All JSON begins alike, so there it is the first key.
    private static string? KindOf(string text) =>
        text.Split((char[]?)null, count: 3, StringSplitOptions.RemoveEmptyEntries).FirstOrDefault(static word => word != "{");

    private static void Write(IEnumerable<Entry> entries, CommandFailure? failure, int exitCode = ExitCodes.Harness)
    {
        foreach (Entry entry in entries)
        {
            (entry.Problem, entry.ProblemCode) = (null, ExitCodes.Usage);
            string text = entry.TextAfter(failure, exitCode);
            try
            {
                entry.Output.Write(text);
            }
            catch (Exception exception) when (OutputFile.IsFailure(exception))
            {
                entry.Problem = exception.Message;
            }
        }
    }

    /// <summary>The failure of the command itself, or else that of its first file that could not be written.</summary>
    private CommandFailure? CauseSoFar(int exitCode)
    {
        if (_failure is null && Array.Find(_entries, static entry => entry.FailsCommand) is { } failed)
        {
            return new CommandFailure(exitCode == ExitCodes.Held ? failed.ProblemCode : exitCode, failed.Message);
        }

        return _failure;
    }

    private sealed class Entry(ResultFile file)
    {
        public ResultFile File => file;

        public OutputFile Output { get; } = new(file.Path);

        public ResultText? Text { get; set; }

        /// <summary>Why the last write has failed.</summary>
        public string? Problem { get; set; }

        public int ProblemCode { get; set; }

        public bool FailsCommand => file.IsRequested && Problem is not null;

        public string Message => $"{file.Option}: {Problem}";

        public string TextAfter(CommandFailure? failure, int exitCode)
        {
            if (Text is null)
            {
                return file.WithoutResults(failure ?? new CommandFailure(exitCode, $"it has no results for {file.Option}"));
            }

            try
            {
                return Text(failure);
            }
#pragma warning disable CA1031 // A defect in one format must cost neither the other files nor the findings on the terminal.
            catch (Exception exception)
#pragma warning restore CA1031
            {
                var defect = CommandFailure.Of(exception, CancellationToken.None);
                (Problem, ProblemCode) = (defect.Message, defect.ExitCode);
                return file.WithoutResults(defect);
            }
        }
    }
}
