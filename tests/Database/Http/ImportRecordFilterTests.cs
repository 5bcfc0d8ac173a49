using System.Collections.Immutable;
using SimGraph.Http.Imports;
using SimGraph.Storage.Graph;
using Xunit;

namespace SimGraph.Tests.Http;

public sealed class ImportRecordFilterTests
{
    [Fact]
    public async Task Records_are_removed_from_a_page_even_when_they_span_several_answers()
    {
        ImmutableArray<ElementId> page = [.. Enumerable.Range(1, 10).Select(static index => ElementId.Of((ulong)index, 0))];
        ElementId[] records = [.. page.Where(static (_, place) => place % 2 == 1)];
        var filter = new ImportRecordFilter(query =>
        {
            ElementId[] rest = [.. records.Where(id => id.Value > ((FindByLabel)query).After.Value)];
            return Task.FromResult<GraphAnswer>(new ElementsAnswer([.. rest.Take(2)], More: rest.Length > 2));
        });
        Assert.Equal(page.Except(records), await filter.RemoveRecordsAsync(new ListElements(ElementKind.Node), page));
    }
}
