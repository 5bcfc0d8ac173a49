// A running test knows neither its arguments nor the name that the commands give it. But it has its scenario, whose code and captured
// values are the same in every process. So they connect a test with its recordings, and with its repetition in another process.

using System.Collections;
using System.Globalization;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;

namespace SimGraph.Simulation.Testing;

/// <summary>Recognizes the scenario of a test in another process, or in a later build.</summary>
/// <param name="Code">The method that contains the function, or the name of a scenario that is a class.</param>
/// <param name="Values">A hash of the plain values that it holds, such as the arguments of a theory; empty if they are not known.</param>
internal sealed record ScenarioIdentity(string Code, string Values)
{
    private const string Option = "test";

    /// <summary>Objects may refer to each other.</summary>
    private const int ValuesMax = 1_000;

    public static ScenarioIdentity Of(IScenario scenario) => (scenario as FunctionScenario)?.Identity
        ?? (scenario as IDescribedTest)?.Identity ?? new(scenario.Name, HashOf(FieldsOf(scenario)));

    public static ScenarioIdentity Of(Delegate function, object settings) => new(NameOf(function.Method), HashOf([function, settings]));

    public static ScenarioIdentity Of(RunArtifact recording) =>
        recording.Options.FirstOrDefault(static one => one.Key == Option).Value is { } text && text.LastIndexOf(' ') is > 0 and int end
            ? new(text[..end], text[(end + 1)..])
            : new(recording.Scenario, string.Empty);

    /// <summary>Adds the identity to the options of a run, which its recording stores.</summary>
    public IReadOnlyList<KeyValuePair<string, string>> AddTo(IReadOnlyList<KeyValuePair<string, string>> options) =>
        [new(Option, ToString()), .. options];

    public override string ToString() => $"{Code} {Values}";

    // The compiler numbers its classes and lambdas, and an edit elsewhere in the file changes these numbers.
    private static string NameOf(MethodInfo method)
    {
        Type? type = method.DeclaringType;
        while (type is { DeclaringType: not null, Name: ['<', ..] })
        {
            type = type.DeclaringType;
        }

        return $"{type?.Name}.{method.Name.TrimStart('<').Split('>')[0]}";
    }

    internal static string HashOf(IEnumerable<object?> roots)
    {
        var text = new StringBuilder();
        var open = new Queue<object?>(roots);
        for (int count = 0; count < ValuesMax && open.TryDequeue(out object? value); count++)
        {
            if (IsPlain(value))
            {
                text.Append(CultureInfo.InvariantCulture, $"{value};");
            }
            else
            {
                Array.ForEach([.. PartsOf(value)], open.Enqueue);
            }
        }

        return StableHash.Of(text.ToString()).ToString("x16", CultureInfo.InvariantCulture);
    }

    private static bool IsPlain(object? value) =>
        value is string or Enum or decimal or TimeSpan or Guid or Type || value?.GetType().IsPrimitive == true;

    // Other objects are left out, because they may belong to the test framework.
    private static IEnumerable<object?> PartsOf(object? value) => value switch
    {
        null => [],
        Delegate function => [NameOf(function.Method), function.Target],
        DateTime time => [time.Ticks],
        DateTimeOffset time => [time.UtcTicks],
        IEnumerable items when value is Array || IsCollection(value.GetType()) => ItemsOf(items),
        _ when value is ITuple || value.GetType().GetMethod("<Clone>$") is not null || UsesSimulator(value.GetType()) => FieldsOf(value),
        _ => [],
    };

    private static bool IsCollection(Type type) => type.Namespace?.StartsWith("System.Collections", StringComparison.Ordinal) == true;

    // A hashed collection has another order in each process, so only its plain items count, in sorted order.
    private static object?[] ItemsOf(IEnumerable collection)
    {
        static IEnumerable<object?> Sorted(IEnumerable items) => items.Cast<object?>().Where(IsPlain)
            .Select(static item => Convert.ToString(item, CultureInfo.InvariantCulture)).Order(StringComparer.Ordinal);

        try
        {
            return collection switch
            {
                IList list => [.. list.Cast<object?>().Take(ValuesMax)],
                IDictionary map => [.. Sorted(map.Keys), .. Sorted(map.Values)],
                _ => [.. Sorted(collection)],
            };
        }
        catch (InvalidOperationException)
        {
            // Another thread is changing it, or it is the default of an ImmutableArray.
            return [];
        }
    }

    private static bool UsesSimulator(Type type) =>
        Array.Exists(type.Assembly.GetReferencedAssemblies(), static used => used.Name == "SimGraph.Simulation");

    private static IEnumerable<object?> FieldsOf(object value)
    {
        const BindingFlags Own = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;
        for (Type? type = value.GetType(); type is not null; type = type.BaseType)
        {
            // A closure caches its delegates in the fields <>9__N when they are first used.
            foreach (FieldInfo field in type.GetFields(Own).Where(static field => field.Name is not ['<', '>', '9', ..])
                .OrderBy(static field => field.Name, StringComparer.Ordinal))
            {
                yield return field.GetValue(value);
            }
        }
    }
}
