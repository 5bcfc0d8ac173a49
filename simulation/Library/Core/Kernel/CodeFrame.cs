using System.Text.RegularExpressions;

namespace SimGraph.Simulation.Kernel;

/// <summary>A frame of a violation's stack.</summary>
/// <param name="Method">The type and the method, as .NET prints them.</param>
/// <param name="Source">The file and the line; null without symbols.</param>
internal sealed partial record CodeFrame(string Method, string? Source)
{
    // The runtime generates the last two kinds of methods. Their numbers, and whether they exist, depend on the age of the process.
    private static readonly string[] FrameworkPrefixes = ["System.", "Microsoft.", "Interop.", "lambda_method", "InvokeStub_"];

    public bool IsOfFramework => Array.Exists(FrameworkPrefixes, prefix => Method.StartsWith(prefix, StringComparison.Ordinal));

    /// <summary>The method without the closures and ordinals of the compiler, which change when its class is edited.</summary>
    public string StableName => Generated.Replace(Method.Replace("g__", ".", StringComparison.Ordinal), string.Empty);

    [GeneratedRegex(@"<>c(?:__DisplayClass[0-9_]+)?(?:`[0-9]+)?\.|>d(?:__[0-9]+)?(?:`[0-9]+)?\.MoveNext|(?:b__|\|)[0-9_]+|[<>$]")]
    private static partial Regex Generated { get; }

    /// <summary>Returns the innermost frame of the user's own code, which has a source line, or else of a package.</summary>
    public static CodeFrame? CulpritOf(IEnumerable<CodeFrame> frames) =>
        frames.Where(static frame => !frame.IsOfFramework).OrderBy(static frame => frame.Source is null).FirstOrDefault();
}
