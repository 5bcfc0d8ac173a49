using System.Globalization;

namespace SimGraph.Simulation.Trace;

/// <summary>A frame of the tested code.</summary>
/// <param name="Method">Such as <c>Type.Method</c>.</param>
/// <param name="File">The name of its source file, without the folder; null if that is unknown.</param>
/// <param name="Line">The line in that file.</param>
internal sealed record SourceFrame(string Method, string? File, int Line)
{
    /// <summary>Such as <c>File.cs:12</c>.</summary>
    public string? Place { get; } = File is null ? null : string.Create(CultureInfo.InvariantCulture, $"{File}:{Line}");

    /// <summary>The whole path of the file, if a printed stack has named it. It tells files of the same name apart.</summary>
    public string? Path { get; init; }

    /// <summary>
    /// Reads a frame as .NET prints it, such as <c>at Shop.Cart.Add(Item item) in /src/Cart.cs:line 12</c>. The parameters and the source
    /// may be missing.
    /// </summary>
    public static SourceFrame Parse(string printed)
    {
        // The name of a test in F# may contain " in ".
        string frame = printed.Trim()["at ".Length..];
        string[] parts = frame.Split(frame.Contains(") in ", StringComparison.Ordinal) || frame.EndsWith(')') ? ") in " : " in ", 2);
        string method = parts[0].Split('(')[0];
        if (parts[^1].Split(":line ") is not [var path, var number] || !int.TryParse(number, CultureInfo.InvariantCulture, out int line))
        {
            return new SourceFrame(method, File: null, Line: 0);
        }

        return new SourceFrame(method, path[(path.LastIndexOfAny(['/', '\\']) + 1)..], line) { Path = path };
    }

    /// <summary>Turns the text of a frame, such as <c>Shop.Orders.Cart.Add (Cart.cs:12)</c>, into <c>Cart.Add (Cart.cs:12)</c>.</summary>
    public static string WithoutNamespace(string frame) => frame.Split(' ', 2) is [var method, .. var place]
        ? string.Join(' ', [string.Join('.', method.Split('.').TakeLast(2)), .. place]) : frame;

    public override string ToString() => Place is null ? Method : $"{Method} ({Place})";
}
