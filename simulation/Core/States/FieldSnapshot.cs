using System.Reflection;

namespace SimGraph.Simulation.States;

/// <summary>The content of a model's own fields before a search, including the static ones.</summary>
internal sealed class FieldSnapshot(object model)
{
    private const BindingFlags Own =
        BindingFlags.Instance | BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    private readonly (FieldInfo Field, string? Key)[] _fields = [.. FieldsOf(model.GetType()).Select(one => (one, KeyOf(one, model)))];

    /// <exception cref="ImpureStepException">A field has changed.</exception>
    public void Verify()
    {
        foreach ((FieldInfo field, string? key) in _fields)
        {
            if (key is not null && KeyOf(field, model) != key)
            {
                throw new ImpureStepException(
                    $"the field {ValueText.NameOf(field)} of {field.DeclaringType!.Name} has changed during the search, and all executions "
                        + "share it. Keep all that changes in the state, also the history that an invariant needs.");
            }
        }
    }

    private static IEnumerable<FieldInfo> FieldsOf(Type? type) => type is null ? [] : type.GetFields(Own).Concat(FieldsOf(type.BaseType));

    /// <summary>Returns null for an object that is too large to be data of the model, such as a service of the test framework.</summary>
    private static string? KeyOf(FieldInfo field, object model)
    {
        try
        {
            return ValueText.KeyOf(field.GetValue(model));
        }
        catch (UsageException)
        {
            return null;
        }
    }
}
