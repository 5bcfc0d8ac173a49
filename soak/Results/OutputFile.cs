// A path can name three things, and each needs its own way to write:
//
//   a regular file, or none yet    is replaced atomically, at the target of its symbolic links
//   the summary of a GitHub step   is shared with the other commands of the step, so only the own part is replaced
//   a pipe, device or descriptor   such as /dev/stdout, is appended to, and must never be renamed or truncated

using System.Runtime.InteropServices;
using System.Text;
using System.Text.RegularExpressions;
using SimGraph.Simulation.Exploration;

namespace SimGraph.Soak.Results;

/// <summary>A path that the user has named for an output. A reader never sees it empty or half written.</summary>
internal sealed partial class OutputFile
{
    private const int LinksMax = 40;

    /// <summary>EBUSY, which a rename gets if the file is a mount point of a container.</summary>
    private const int Busy = 16;

    /// <summary>EROFS, as in a container with a read-only root, into which only the file is mounted.</summary>
    private const int ReadOnlyFileSystem = 30;

    private readonly string _target;
    private readonly bool _isStepSummary;
    private string _written = string.Empty;

    public OutputFile(string path) : this(path, Environment.GetEnvironmentVariable("GITHUB_STEP_SUMMARY"))
    {
    }

    public OutputFile(string path, string? stepSummary)
    {
        _target = TargetOf(path);
        _isStepSummary = stepSummary is { Length: > 0 } && TargetOf(stepSummary) == _target;
        IsReplaceable = !Descriptor.IsMatch(_target) && !IsSpecial(_target);
    }

    /// <summary>Whether a later text replaces an earlier one.</summary>
    public bool IsReplaceable { get; }

    public bool HasFolder => Directory.Exists(Path.GetDirectoryName(_target));

    [GeneratedRegex("^/(?:dev|proc/(?<process>[0-9]+))/fd/(?<number>[0-9]+)$")]
    private static partial Regex Descriptor { get; }

    public static bool IsFailure(Exception exception) =>
        exception is IOException or UnauthorizedAccessException or ArgumentException or NotSupportedException;

    /// <summary>Returns the full path with symbolic links resolved, except those of descriptors. An invalid path is unchanged.</summary>
    public static string TargetOf(string path)
    {
        try
        {
            int links = 0;
            return Resolve(path, ref links);
        }
        catch (Exception exception) when (IsFailure(exception))
        {
            return path;
        }
    }

    /// <summary>Writes an output that has only one text. Does nothing without a path.</summary>
    /// <exception cref="UsageException">The file cannot be written.</exception>
    public static void Write(string option, string? path, string text)
    {
        try
        {
            (path is null ? null : new OutputFile(path))?.Write(text);
        }
        catch (Exception exception) when (IsFailure(exception))
        {
            throw new UsageException($"{option}: {path} cannot be written: {exception.Message}");
        }
    }

    public void Write(string text)
    {
        if (!IsReplaceable)
        {
            using Stream stream = OpenStream();
            stream.Write(Encoding.UTF8.GetBytes(text));
        }
        else if (_isStepSummary)
        {
            ReplaceOwnPart(text);
        }
        else
        {
            Replace(text);
        }
    }

    /// <summary>The beginning of the text that <see cref="Write(string)"/> would destroy; null if there is none.</summary>
    public string? Beginning()
    {
        try
        {
            using StreamReader? reader = IsReplaceable && !_isStepSummary ? new StreamReader(_target) : null;
            char[] start = new char[100];
            string text = new(start, 0, reader?.ReadBlock(start) ?? 0);
            return string.IsNullOrWhiteSpace(text) ? null : text;
        }
        catch (Exception exception) when (IsFailure(exception))
        {
            return null;
        }
    }

    /// <summary>Removes the file if that is possible, and if it is neither shared nor a pipe.</summary>
    public void TryDelete()
    {
        try
        {
            if (IsReplaceable && !_isStepSummary)
            {
                File.Delete(_target);
            }
        }
        catch (Exception exception) when (IsFailure(exception))
        {
            // The next write reports what is wrong with the path.
        }
    }

    private static string Resolve(string path, ref int links)
    {
        string full = Path.GetFullPath(path);
        if (Path.GetDirectoryName(full) is not { } parent)
        {
            return full;
        }

        // A relative link begins at the real folder of the link.
        string folder = Resolve(parent, ref links);
        string file = Path.Join(folder, Path.GetFileName(full));
        if (Descriptor.IsMatch(file) || new FileInfo(file).LinkTarget is not { } target)
        {
            return file;
        }

        return ++links > LinksMax ? throw new IOException($"{path} has too many symbolic links")
            : Resolve(Path.Combine(folder, target), ref links);
    }

    // .NET has no public way to tell a pipe from a file without opening it, and a pipe's reader takes the close for the end of the data.
    private static bool IsSpecial(string path)
    {
        const int TypeMask = 0xF000, Regular = 0x8000, Folder = 0x4000, ModeIndex = 1;
        if (OperatingSystem.IsWindows())
        {
            return path.StartsWith(@"\\.\", StringComparison.Ordinal);
        }

        int[] status = new int[64];
        return Stat(path, status) == 0 && (status[ModeIndex] & TypeMask) is not (Regular or Folder);
    }

    // Unlike that of libc, the runtime's structure is the same on every Unix.
    [LibraryImport("libSystem.Native", EntryPoint = "SystemNative_Stat", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Stat(string path, [Out] int[] status);

    private Stream OpenStream()
    {
        // If standard output is a file, a second descriptor would have a position of its own, and the two would overwrite each other.
        Match descriptor = Descriptor.Match(_target);
        bool isOwn = descriptor.Groups["process"].Value is "" || descriptor.Groups["process"].Value == $"{Environment.ProcessId}";
        return (isOwn, descriptor.Groups["number"].Value) switch
        {
            (true, "1") => Console.OpenStandardOutput(),
            (true, "2") => Console.OpenStandardError(),
            _ => new FileStream(_target, FileMode.Append, FileAccess.Write, FileShare.ReadWrite, bufferSize: 0),
        };
    }

    private void Replace(string text)
    {
        try
        {
            WholeFile.Write(_target, text);
        }
        catch (PathTooLongException)
        {
            // The name of the temporary file is longer than that of the target.
            Overwrite(text);
        }
        catch (Exception exception)
            when (exception is UnauthorizedAccessException or IOException { HResult: Busy or ReadOnlyFileSystem } && File.Exists(_target))
        {
            // The file may be writable although its folder is not.
            Overwrite(text);
        }
    }

    private void ReplaceOwnPart(string text)
    {
        string all = File.Exists(_target) ? File.ReadAllText(_target) : string.Empty;
        int start = _written.Length == 0 ? -1 : all.LastIndexOf(_written, StringComparison.Ordinal);
        (string before, string after) = start < 0 ? (all, string.Empty) : (all[..start], all[(start + _written.Length)..]);
        int room = GitHubLimits.StepSummaryBytes - Encoding.UTF8.GetByteCount(before + after);
        string own = MarkdownReport.Fit(before.Length == 0 ? text : $"\n{text}", room);
        Overwrite(before + own + after);
        _written = own;
    }

    // Truncating last keeps the file from being empty in between.
    private void Overwrite(string text)
    {
        using var file = new FileStream(_target, FileMode.OpenOrCreate, FileAccess.Write, FileShare.ReadWrite, bufferSize: 0);
        file.Write(Encoding.UTF8.GetBytes(text));
        file.SetLength(file.Position);
    }
}
