// Executions without faults decide which values are generated. A value gets the weakest mask under which they agree, so a time inside a
// text hides only that time. Whole values reach the judge, because a hash could not show that a number has grown twice. A random value with
// few possibilities can agree by chance, so a value that merely differs gives only a warning.

using System.Text.RegularExpressions;

namespace SimGraph.Rules.Effects;

/// <summary>Learns what is generated at each place: the weakest mask under which equal executions agree.</summary>
internal sealed partial class Masks
{
    private const string Hidden = "*";

    private readonly Dictionary<string, Mask> _learned = [];

    [GeneratedRegex(@"\d\d?:\d\d:\d\d(?:[.,]\d+)?|[\da-fA-F]{8}(?:-?[\da-fA-F]{4}){6}")]
    private static partial Regex TimeOrGuid();

    [GeneratedRegex(@"[\w+/=$.%*-]{16,}|\d{10,}(?:\.\d+)?")]
    private static partial Regex Token();

    [GeneratedRegex(@"-?\d+(?:\.\d+)?")]
    private static partial Regex Number();

    public static string? Apply(Mask mask, string? value) => value is null ? null : mask switch
    {
        Mask.None => value,
        Mask.Times => TimeOrGuid().Replace(value, Hidden),
        Mask.Tokens => Token().Replace(Apply(Mask.Times, value)!, Hidden),
        Mask.Digits => Number().Replace(Apply(Mask.Tokens, value)!, Hidden),
        _ => Hidden,
    };

    /// <summary>Returns null unless two equal executions had a value at this place.</summary>
    public Mask? At(string place) => _learned.TryGetValue(place, out Mask mask) ? mask : null;

    /// <param name="executions">The values of executions that began with the same rows, and sent the same requests.</param>
    public void Learn(IEnumerable<IEnumerable<(string Place, string? Value)>> executions)
    {
        var places = executions
            .SelectMany(static values => values.GroupBy(static one => one.Place, static one => one.Value))
            .GroupBy(static values => values.Key);
        foreach (var place in places.Where(static place => place.Count() > 1))
        {
            Mask mask = At(place.Key) ?? Mask.None;
            while (mask < Mask.All && !Agree(mask, [.. place]))
            {
                mask++;
            }

            _learned[place.Key] = mask;
        }
    }

    private static bool Agree(Mask mask, IEnumerable<string?>[] executions)
    {
        var first = executions[0].Select(value => Apply(mask, value)).ToHashSet();
        return executions.Skip(1).All(values => first.SetEquals(values.Select(value => Apply(mask, value))));
    }
}
