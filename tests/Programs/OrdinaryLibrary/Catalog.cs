using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace OrdinaryLibrary;

/// <summary>Keeps its state in static fields.</summary>
public static class Catalog
{
    private static readonly List<Func<string>> Commands = [];
    private static int _next = 5;

    public static bool UsesNewPrices { get; set; }

    public static TextWriter? Log { get; set; }

    public static List<string> Orders { get; } = [];

    public static int CountCommands() => Commands.Count;

    public static int Next() => ++_next;

    public static int Remove(string path) => Unlink(path);

    // Source generators register their types like this.
    [ModuleInitializer]
    internal static void Register() => Commands.Add(() => "help");

    [DllImport("libc", EntryPoint = "unlink")]
    private static extern int Unlink(string path);
}
