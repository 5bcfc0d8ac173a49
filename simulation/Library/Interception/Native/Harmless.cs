namespace SimGraph.Simulation.Interception.Native;

/// <summary>The native functions that a run may really call. The patcher compiles this file too.</summary>
internal static class Harmless
{
    private const string AnyFunction = "*";

    private static readonly ILookup<string, string> Functions = Read();

    /// <summary>Returns <c>sqlite3</c> for <c>/usr/lib/libsqlite3.so.0</c>, and for <c>SQLite3.dll</c>.</summary>
    public static string NameOf(string library)
    {
        string name = library[(library.LastIndexOfAny(['/', '\\']) + 1)..].ToLowerInvariant();
        name = string.Join('.', name.Split('.').TakeWhile(static part => part is not ("so" or "dll" or "dylib")));
        return name.StartsWith("lib", StringComparison.Ordinal) ? name[3..] : name;
    }

    /// <param name="assembly">The name of the caller's assembly.</param>
    /// <param name="library">The library, as a P/Invoke names it.</param>
    /// <param name="function">The entry point.</param>
    public static bool Allows(string assembly, string library, string function) => Functions[NameOf(library)]
        .Concat(Functions[$"[{assembly}]"])
        .Any(known => known == AnyFunction || known == function || $"{known}W" == function || $"SystemNative_{known}" == function);

    public static bool AllowsAll(string library) => Functions[NameOf(library)].Contains(AnyFunction);

    private static ILookup<string, string> Read()
    {
        using var text = new StreamReader(typeof(Harmless).Assembly.GetManifestResourceStream("harmless-functions.txt")!);
        return (
            from line in text.ReadToEnd().Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            where line[0] != '#'
            let parts = line.Split(": ")
            from library in parts[0].Split(' ')
            from function in parts[1].Split(' ')
            select (library, function)).ToLookup(static one => one.library, static one => one.function);
    }
}
