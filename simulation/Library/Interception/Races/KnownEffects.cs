using Microsoft.AspNetCore.Http;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Interception.Programs;
using SimGraph.Simulation.Interception.Races.Detection;
using SimGraph.Simulation.Kernel;
using Analysis = System.Func<string, string, string[], string>;

namespace SimGraph.Simulation.Interception.Races;

/// <summary>What the classes of .NET do with their objects. All runs share that, and later processes read it from the output.</summary>
internal static class KnownEffects
{
    private static readonly Lock Gate = new();

    public static FrameworkEffects OfProcess { get; } = new(
        [DotNetCode.Folder, Path.GetDirectoryName(typeof(HttpContext).Assembly.Location)!],
        static fileOf => LateRewriter.Bind<Func<Func<string, string?>, Analysis>>("Effects.EffectAnalysis", "Create")(fileOf),
        Cached);

    /// <summary>Makes a call that may use them.</summary>
    public static object? Use(Func<object?> call)
    {
        lock (Gate)
        {
            return call();
        }
    }

    // The build deletes this folder with the copy of .NET, after an update of that or of the patcher.
    private static string Cached(string name, Func<string> compute)
    {
        string path = Path.Join(Path.GetDirectoryName(LateRewriter.Folder), "effects", $"{StableHash.Of(name):x16}.txt");
        if (File.Exists(path))
        {
            return File.ReadAllText(path);
        }

        string text = compute();
        try
        {
            WholeFile.Write(path, text);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            // The output may be read-only. The next process then computes it again.
        }

        return text;
    }
}
