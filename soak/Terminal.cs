using System.Text;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Simulation.Reports.Stories;
using Spectre.Console;

namespace SimGraph.Soak;

/// <summary>The output streams of a command, its interrupt token, and the platform that it runs on.</summary>
internal sealed record Terminal
{
    /// <summary>Tables need a width even when the output is redirected.</summary>
    private const int RedirectedWidth = 100;

    /// <summary>Standard output. Lines that are copied or searched are written here, so that nothing wraps them.</summary>
    public required TextWriter Out { get; init; }

    /// <summary>Standard output without a <see cref="SafeWriter"/>, for another process, or for bulk text that is already safe.</summary>
    public required TextWriter Unfiltered { get; init; }

    public required TextWriter Error { get; init; }

    /// <summary>Renders tables and colours onto the same output.</summary>
    public required IAnsiConsole Console { get; init; }

    /// <summary>True when the output is a terminal that can show a live view.</summary>
    public required bool IsInteractive { get; init; }

    public required CancellationToken Interrupted { get; init; }

    public HostingPlatform Platform { get; init; } = HostingPlatform.Current;

    public static Terminal OfProcess(CancellationToken interrupted)
    {
        if (OperatingSystem.IsWindows())
        {
            UseUnicode();
        }

        bool redirected = System.Console.IsOutputRedirected;
        Terminal terminal = Of(System.Console.Out, System.Console.Error, !redirected, interrupted);

        // The libraries write their notes there.
        System.Console.SetError(terminal.Error);
        return terminal;
    }

    public static Terminal Of(TextWriter output, TextWriter error, bool isInteractive, CancellationToken interrupted)
    {
        var safe = new SafeWriter(output);
        IAnsiConsole console = AnsiConsole.Create(new AnsiConsoleSettings
        {
            Out = new AnsiConsoleOutput(isInteractive ? output : safe),
            Ansi = isInteractive ? AnsiSupport.Detect : AnsiSupport.No,
            ColorSystem = isInteractive ? ColorSystemSupport.Detect : ColorSystemSupport.NoColors,
            Interactive = isInteractive ? InteractionSupport.Detect : InteractionSupport.No,

            // On some CI services, the default enrichers turn escape sequences back on, even for a file.
            Enrichment = new ProfileEnrichment { UseDefaultEnrichers = isInteractive },
        });
        if (!isInteractive)
        {
            console.Profile.Width = RedirectedWidth;
        }

        return new Terminal
        {
            Out = safe,
            Unfiltered = output,
            Error = new SafeWriter(error),
            Console = console,
            IsInteractive = isInteractive && console.Profile.Capabilities.Ansi,
            Interrupted = interrupted,
        };
    }

    /// <summary>Prints a line of a hosted program or a test, without secrets and terminal escapes.</summary>
    public void WriteProgramOutput(string line)
    {
        Out.WriteLine(StoryText.Printable(line, int.MaxValue));
        Out.Flush();
    }

    /// <exception cref="UsageException">This platform cannot host programs.</exception>
    public void RequireHosting()
    {
        if (!Platform.CanHost)
        {
            throw new UsageException(HostingPlatform.Refusal);
        }
    }

    // The default code pages of Windows lack the arrows of a report. A console receives UTF-16, which leaves its code page unchanged for
    // later programs. Files and pipes receive UTF-8.
    private static void UseUnicode()
    {
        static StreamWriter Utf8(Stream stream) => new(stream) { AutoFlush = true };

        System.Console.OutputEncoding = Encoding.Unicode;
        if (System.Console.IsOutputRedirected)
        {
            System.Console.SetOut(Utf8(System.Console.OpenStandardOutput()));
        }

        if (System.Console.IsErrorRedirected)
        {
            System.Console.SetError(Utf8(System.Console.OpenStandardError()));
        }
    }
}
