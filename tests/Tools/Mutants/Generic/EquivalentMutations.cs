using System.Text.Json;
using SimGraph.Soak.Database;
using SimGraph.Soak.Processes;

namespace SimGraph.Soak.Tools.Mutants.Generic;

/// <summary>Mutations without an observable effect. <c>properties/planted/equivalent.json</c> maps each id to the reason.</summary>
internal static class EquivalentMutations
{
    private const string FileName = "equivalent.json";

    /// <summary>Loads the file of the enclosing checkout; returns an empty map outside a checkout.</summary>
    /// <exception cref="UsageException">The file is damaged.</exception>
    public static IReadOnlyDictionary<string, string> Load(string start)
    {
        string? folder = Checkout.TryFind(start)?.PlantedFolder;
        string path = Path.Combine(folder ?? string.Empty, FileName);
        if (folder is null || !File.Exists(path))
        {
            return new Dictionary<string, string>();
        }

        try
        {
            return JsonSerializer.Deserialize(File.ReadAllText(path), PlantedJson.Default.SortedDictionaryStringString) ?? [];
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or JsonException)
        {
            throw new UsageException($"{path}: {exception.Message}");
        }
    }
}
