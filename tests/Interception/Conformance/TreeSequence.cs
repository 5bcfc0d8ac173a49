using System.Runtime.Versioning;

namespace SimGraph.Tests.Interception.Conformance;

/// <summary>A sequence that uses files. It also compares the errno of an exception, and can describe a whole folder.</summary>
[SupportedOSPlatform("linux")]
internal abstract class TreeSequence : Sequence
{
    protected static readonly DateTime Past = new(2020, 2, 3, 4, 5, 6, DateTimeKind.Utc);

    /// <summary>Whether the last call has thrown.</summary>
    protected bool Failed { get; private set; }

    protected string LastCall { get; private set; } = string.Empty;

    protected static string AgeOf(DateTime time) => time == Past ? "past" : time > Past ? "now" : $"{time.Year}";

    // The umask of the computer may let the group write.
    protected static string ModeOf(UnixFileMode mode) => Convert.ToString((int)(mode & ~UnixFileMode.GroupWrite), toBase: 8);

    protected static string Sorted(IEnumerable<string> texts) => string.Join(", ", texts.Order(StringComparer.Ordinal));

    protected static string TreeOf(string folder) => Sorted(new DirectoryInfo(folder).GetFileSystemInfos().Select(static entry =>
        $"{entry.Name} {AgeOf(entry.LastWriteTimeUtc)} " + (entry.LinkTarget is { } target ? $"-> {target}"
            : entry is DirectoryInfo ? $"{ModeOf(entry.UnixFileMode)} [{TreeOf(entry.FullName)}]"
            : $"{ModeOf(entry.UnixFileMode)} {ResultOf(() => Uri.EscapeDataString(File.ReadAllText(entry.FullName)))}")));

#pragma warning disable VSTHRD002 // A sequence is synchronous.
    protected static void Wait(Task task) => task.GetAwaiter().GetResult();

    protected static T Wait<T>(Task<T> task) => task.GetAwaiter().GetResult();
#pragma warning restore VSTHRD002

    protected string Full(string name) => $"{Folder}/{name}";

    protected void Try(string name, string arguments, Action call) => Try(name, arguments, () =>
    {
        call();
        return "ok";
    });

    protected void Try(string name, string arguments, Func<object?> call) => Ask(name, arguments, () =>
    {
        try
        {
            (Failed, LastCall) = (true, name);
            object? result = call();
            Failed = false;
            return result;
        }
        catch (IOException failure) when (failure.HResult > 0)
        {
            return $"!{failure.GetType().Name} with errno {failure.HResult}";
        }
    });
}
