using System.ComponentModel.DataAnnotations.Schema;
using SimGraph.Hosting.Suites.Guest.Rows;
using SimGraph.Rules.Rows;
using Xunit;

namespace SimGraph.Tests.Hosting.Calls;

public sealed class EnumColumnsTests
{
    private static readonly EnumColumns Columns = new([typeof(EnumColumnsTests).Assembly.Location, "absent.dll"]);

    internal enum Stage
    {
        Open,
        Paid = 2,
        Closed,
        Done = Closed,
    }

    internal enum PalletStatus
    {
        Packed,
        Shipped = 2,
    }

    [Theory]
    [InlineData("ParcelDeliveries", "Status", "2", "Paid")]
    [InlineData("shop.parcel_deliveries", "former_status", "2", "Paid")]
    [InlineData("tbl_crate", "st", "2", "Paid")]
    [InlineData("Freight", "Status", "2", "Paid")]
    [InlineData("pallets", "status", "2", "Shipped")]
    [InlineData("ParcelDeliveries", "Status", "3", null)]
    [InlineData("ParcelDeliveries", "Status", "7", null)]
    [InlineData("ParcelDeliveries", "Weight", "2", null)]
    [InlineData("Hampers", "Status", "2", null)]
    [InlineData("unmapped", "Status", "2", null)]
    public void A_number_gets_a_name_only_if_that_is_unambiguous(string table, string column, string number, string? name)
    {
        var row = new RowChange(table, "1") { Columns = [new(column, number, number)] };

        ColumnChange named = Columns.AddNames(row).Columns[0];

        Assert.Equal(row.Columns[0] with { OldName = name, NewName = name }, named);
    }

    internal abstract record Staged(Stage Status);

    internal abstract record ParcelDelivery(Stage? FormerStatus, int Weight) : Staged(Stage.Open);

    [Table("tbl_crate")]
    internal abstract record Crate([property: Column("st")] Stage Status);

    internal abstract record Hamper(Stage Status);

    internal abstract record HamperRow(int Status);

    internal abstract record DbSet<T>(T Item);

    internal abstract record Depot(DbSet<ParcelDelivery> Freight);
}
