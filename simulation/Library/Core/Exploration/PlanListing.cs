using System.Collections;
using System.Globalization;
using System.Reflection;
using SimGraph.Simulation.Exploration.Shrinking;

namespace SimGraph.Simulation.Exploration;

/// <summary>Lists every option of a plan by name, for printing. Nested records use dotted names, and list items use their index.</summary>
internal static class PlanListing
{
    /// <summary>Lists numbers, times, flags and names in property order, followed by the lists.</summary>
    public static IReadOnlyList<KeyValuePair<string, string>> Of(object plan) => new ListingOnDemand(plan);

    private static List<KeyValuePair<string, string>> List(object plan)
    {
        var options = new List<KeyValuePair<string, string>>();
        var items = new List<KeyValuePair<string, string>>();
        Add(plan, string.Empty, options, items);
        options.AddRange(items);
        return options;
    }

    private static void Add(
        object record, string prefix, List<KeyValuePair<string, string>> options, List<KeyValuePair<string, string>> items)
    {
        foreach (PropertyInfo property in PlanRecords.PropertiesOf(record.GetType()))
        {
            string name = prefix + property.Name;
            switch (property.GetValue(record))
            {
                case null:
                    break;
                case IList list:
                    items.AddRange(PlanLists.ItemsOf(list)!.Cast<object?>().Select((item, place) =>
                        KeyValuePair.Create(
                            string.Create(CultureInfo.InvariantCulture, $"{name}[{place}]"),
                            item is IList parts ? string.Join(' ', parts.Cast<object?>()) : $"{item}")));
                    break;
                case { } inner when PlanRecords.IsRecord(inner.GetType()):
                    Add(inner, $"{name}.", options, items);
                    break;
                case { } value:
                    options.Add(KeyValuePair.Create(name, Convert.ToString(value, CultureInfo.InvariantCulture)!));
                    break;
            }
        }
    }

    /// <summary>Lazy, because few runs are printed and listing a plan costs as much as a hundred steps.</summary>
    private sealed class ListingOnDemand(object plan) : IReadOnlyList<KeyValuePair<string, string>>
    {
        private readonly Lazy<List<KeyValuePair<string, string>>> _options = new(() => List(plan));

        public int Count => _options.Value.Count;

        public KeyValuePair<string, string> this[int index] => _options.Value[index];

        public IEnumerator<KeyValuePair<string, string>> GetEnumerator() => _options.Value.GetEnumerator();

        IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
    }
}
