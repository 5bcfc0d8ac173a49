using System.Globalization;

namespace SimGraph.Hosting.Model.Servers;

/// <summary>The signals of Linux on x64, as <c>stop_signal</c> names them.</summary>
internal static class SignalNames
{
    public const int Interrupt = 2;
    public const int Terminate = 15;
    public const int Max = 64;

    private static readonly string[] Names =
    [
        "HUP", "INT", "QUIT", "ILL", "TRAP", "ABRT", "BUS", "FPE", "KILL", "USR1", "SEGV", "USR2", "PIPE", "ALRM", "TERM", "STKFLT", "CHLD",
        "CONT", "STOP", "TSTP", "TTIN", "TTOU", "URG", "XCPU", "XFSZ", "VTALRM", "PROF", "WINCH", "IO", "PWR", "SYS",
    ];

    /// <summary>Accepts <c>SIGINT</c>, <c>INT</c> and <c>2</c>. Returns null for an unknown signal.</summary>
    public static int? NumberOf(string text)
    {
        string name = text.ToUpperInvariant();
        int number = int.TryParse(text, CultureInfo.InvariantCulture, out int given) ? given
            : Array.FindIndex(Names, known => name == known || name == $"SIG{known}") + 1;
        return number is > 0 and <= Max ? number : null;
    }
}
