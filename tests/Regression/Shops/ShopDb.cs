using Microsoft.EntityFrameworkCore;

namespace SimGraph.Tests.Regression.Shops;

internal sealed class ShopDb(DbContextOptions<ShopDb> options) : DbContext(options)
{
    public DbSet<Product> Products => Set<Product>();

    public DbSet<Sale> Sales => Set<Sale>();

    protected override void OnModelCreating(ModelBuilder modelBuilder) =>
        modelBuilder.Entity<Product>().HasData(new Product { Id = 1, Stock = 5 }, new Product { Id = 2, Stock = 1000 });

    internal sealed class Product
    {
        public int Id { get; set; }

        public int Stock { get; set; }
    }

    internal sealed class Sale
    {
        public int Id { get; set; }

        public int ProductId { get; set; }

        public long Time { get; set; }
    }
}
