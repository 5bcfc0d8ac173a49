using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Hosting.Model.Violations;

/// <summary>Describes failures of tests in the user's terms.</summary>
internal static class TestFailureText
{
    private const int FramesMax = 12;
    private const int MessageLengthMax = 4000;
    private const string FrameIndent = "   ";

    private static readonly string[] Libraries =
    [
        "System.", "Microsoft.", "Interop.", "InvokeStub_", "lambda_method", "SimGraph.Hosting.", "SimGraph.Simulation.", "SimGraph.Posix.",
        "SimGraph.Rules.", "SimGraph.TestRunner.", "SimGraph.WebRunner.", "SimGraph.SqlServerStandIn.", .. Assertions.Libraries,
    ];

    /// <summary>Reads the real symbol files, so the thread of a program must leave the simulation for this call.</summary>
    public static TestFailure Of(Exception exception, bool omitsPackages = false)
    {
        Exception cause = exception.GetBaseException();
        (string message, string? stack) = cause == exception ? (exception.Message, exception.StackTrace)
            : ($"{exception.Message}\n ---> {cause.GetType().FullName}: {cause.Message}", $"{cause.StackTrace}\n{exception.StackTrace}");
        string[] own = [.. $"{stack}".Split('\n').Where(frame => omitsPackages && HasOwnSource(frame))];
        return Of(exception.GetType().FullName, message, own is [] ? stack : string.Join('\n', own));
    }

    /// <summary>Describes an exception that a test framework has reported as text.</summary>
    public static TestFailure Of(string? type, string? message, string? stack)
    {
        SourceFrame[] frames = FramesIn(stack);
        string text = (message ?? string.Empty).Trim();
        text = text.Length > MessageLengthMax ? $"{text[..MessageLengthMax]}..." : text;
        IEnumerable<string> lines = UserFrames(stack).Prepend(type is null ? text : $"{type}: {text}");
        return new TestFailure(SignatureOf(type ?? "failure", frames), string.Join('\n', lines)) { Frames = frames, ExceptionType = type };
    }

    /// <summary>A signature consists of the kind of the failure, such as the exception's type, and the user's innermost method.</summary>
    public static string SignatureOf(string kind, IReadOnlyList<SourceFrame> frames) =>
        frames is [var innermost, ..] ? $"{kind} at {WithoutOrdinals(innermost.Method)}" : kind;

    /// <summary>Returns the user's frames of a stack that .NET has printed.</summary>
    public static SourceFrame[] FramesIn(string? stack) => [.. UserFrames(stack).Select(SourceFrame.Parse)];

    /// <summary>Reduces the stacks in the message of a violation to the user's frames, and omits the waits of the framework.</summary>
    public static string WithUserFrames(string message)
    {
        List<List<string>> blocks = [];
        foreach (string line in message.Split('\n'))
        {
            if (blocks is [] || !IsFrame(line))
            {
                blocks.Add([]);
            }

            blocks[^1].Add(line);
        }

        bool showsUser = blocks.Exists(HasUserFrame);
        return string.Join('\n', blocks.Where((block, index) => index == 0 || block is [_] || HasUserFrame(block) || !showsUser)
            .SelectMany(static block => UserFrames(string.Join('\n', block.Skip(1))).Prepend(block[0])));
    }

    /// <summary>Removes the frames of .NET, the simulator, test frameworks and assertion libraries.</summary>
    public static string[] UserFrames(string? stack) =>
    [
        .. (stack ?? string.Empty).Split('\n', StringSplitOptions.TrimEntries).Where(IsUserFrame).Distinct().Take(FramesMax)
            .Select(static frame => FrameIndent + frame),
    ];

    /// <summary>Whether a line of a test's message is a frame of its stack. The user's own text is not indented in this way.</summary>
    public static bool IsOfStack(string line) => line.StartsWith($"{FrameIndent}at ", StringComparison.Ordinal);

    public static bool IsFrame(string line) => line.TrimStart().StartsWith("at ", StringComparison.Ordinal);

    private static bool HasUserFrame(List<string> block) => block.Exists(static line => IsUserFrame(line.Trim()));

    // The user's own code may be in a namespace such as Microsoft.Extensions. It has a source file, and that of a package is elsewhere.
    private static bool IsUserFrame(string line) => line.StartsWith("at ", StringComparison.Ordinal)
        && (!Array.Exists(Libraries, library => line.AsSpan(3).StartsWith(library, StringComparison.Ordinal))
            || (line.Split('.')[0] is "at System" or "at Microsoft" && HasOwnSource(line)));

    private static bool HasOwnSource(string frame) =>
        frame.Contains(":line ", StringComparison.Ordinal) && !frame.Contains(" in /_/", StringComparison.Ordinal);

    // The compiler numbers lambdas and closures by their position in the class.
    private static string WithoutOrdinals(string method) => method.Contains('<', StringComparison.Ordinal)
        ? string.Concat(method.Where(static character => !char.IsAsciiDigit(character))) : method;
}
